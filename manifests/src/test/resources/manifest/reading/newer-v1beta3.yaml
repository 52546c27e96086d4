apiVersion: kubeone.k8c.io/v1beta3
kind: KubeOneCluster
