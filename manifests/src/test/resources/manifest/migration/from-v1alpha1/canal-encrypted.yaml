apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
clusterNetwork:
  cni:
    encrypted: true
    provider: canal
