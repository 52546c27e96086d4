# The smallest cluster: one control plane that also runs ordinary pods.
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: minimal

versions:
  kubernetes: 1.36.3

cloudProvider:
  none: {}

clusterNetwork:
  cni:
    flannel: {}

controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      sshUsername: ubuntu
      sshPrivateKeyFile: ~/.ssh/id_ed25519
      taints: []     # without the control plane's taint, pods may run here
