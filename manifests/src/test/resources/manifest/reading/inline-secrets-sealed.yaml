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
      sshPrivateKeyFile: id
containerRuntime:
  containerd:
    registries:
      docker.io:
        auth: {username: puller, password: hunter2}
      quay.io:
        auth: {identityToken: "hunter2 again"}
