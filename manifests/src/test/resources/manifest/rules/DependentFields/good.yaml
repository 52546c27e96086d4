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
      sshPrivateKeyPassphrase: env:PASSPHRASE
      sshCertFile: id-cert.pub
      bastion: 203.0.113.1
      bastionPrivateKeyFile: id
      bastionHostPublicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH
