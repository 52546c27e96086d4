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
    - {name: a, replicas: 1}
    - {name: a, replicas: 2}
apiEndpoint: {host: api.example.com}
