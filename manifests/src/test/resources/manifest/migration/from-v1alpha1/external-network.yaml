apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
clusterNetwork:
  cni:
    provider: external
    encrypted: false
