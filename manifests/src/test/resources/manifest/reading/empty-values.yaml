apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: ""
versions: {kubernetes: }
controlPlane: {hosts: [null]}
cloudProvider:
clusterNetwork:
