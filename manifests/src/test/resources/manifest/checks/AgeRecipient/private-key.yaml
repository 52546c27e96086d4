apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: demo
versions:
  kubernetes: 1.34.4
cloudProvider:
  none: {}
controlPlane:
  hosts:
    - publicAddress: 192.0.2.11
      sshPrivateKeyFile: id
backupRecipients:
  - AGE-SECRET-KEY-1NOTSHOWN
