apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  kubevirt:
    infraNamespace: tenant
    controlPlane: {loadBalancer: {serviceType: LoadBalancer}}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  nodeSets:
    - name: cp
      replicas: 3
      cloudProviderSpec: {serverType: cx32}
