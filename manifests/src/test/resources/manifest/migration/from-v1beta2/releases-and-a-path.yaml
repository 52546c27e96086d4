apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: h
versions:
  kubernetes: 1.30.1
addons:
  path: x
helmReleases:
- chart: c
  namespace: n
