apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.14.2
cloudProvider:
  name: aws
