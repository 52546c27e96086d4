apiVersion: kubeone.io/v1beta1
kind: KubeOneCluster
assetConfiguration:
  pause:
    imageTag: "3.2"
