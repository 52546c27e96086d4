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
      generation: -1
apiEndpoint: {host: api.example.com}
