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
tlsCipherSuites: {apiServer: [TLS_AES_128_GCM_SHA256], etcd: [TLS_AES_256_GCM_SHA384], kubelet: [TLS_CHACHA20_POLY1305_SHA256]}
