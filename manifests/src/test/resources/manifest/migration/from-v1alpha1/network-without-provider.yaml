apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: p
clusterNetwork:
  networkID: net-1
