apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  none: {}
clusterNetwork:
  cni:
    external: {}
controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
controlPlaneComponents: 
  apiServer:
    extraArgs: [{name: service-account-issuer, value: "https://b"}, {name: service-account-issuer, value: "https://a"}]
    extraVolumes: [{name: audit-log, hostPath: /var/log/audit, mountPath: /var/log/audit}]
  etcd: {flags: {listen-metrics-urls: "http://0.0.0.0:2381"}}
