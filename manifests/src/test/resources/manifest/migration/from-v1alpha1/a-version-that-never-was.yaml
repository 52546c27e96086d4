apiVersion: kubeone.k8c.io/v1beta1
kind: KubeOneCluster
