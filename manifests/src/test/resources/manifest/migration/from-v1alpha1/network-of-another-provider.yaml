apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: p
cloudProvider:
  name: aws
clusterNetwork:
  networkID: net-1
  podSubnet: 10.1.0.0/16
