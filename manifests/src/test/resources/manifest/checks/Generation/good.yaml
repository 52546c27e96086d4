apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  hetzner:
    networkID: demo
    controlPlane:
      loadBalancer: {type: lb21, labels: {team: a}}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  nodeSets:
    - name: cp
      replicas: 3
      cloudProviderSpec: {serverType: cx32}
      generation: 4294967296
      operatingSystem: ubuntu
      operatingSystemSpec: {distUpgradeOnBoot: true}
      nodeSettings: {labels: {a: b}, annotations: {c: d}, taints: []}
      ssh: {username: ubuntu, publicKeys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH ops]}
apiEndpoint: {host: api.example.com}
