apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
cloudProvider:
  name: awz
