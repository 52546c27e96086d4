apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: h
helmReleases: []
addons:
  addons: []
  path: x
controlPlane: {hosts: [{publicAddress: 192.0.2.1}, {publicAddress: 192.0.2.2}]}
