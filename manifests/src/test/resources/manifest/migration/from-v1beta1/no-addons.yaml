apiVersion: kubeone.io/v1beta1
kind: KubeOneCluster
addons:
