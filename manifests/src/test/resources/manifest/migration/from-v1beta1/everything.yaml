apiVersion: kubeone.io/v1beta1 # old
kind: KubeOneCluster
name: mail
controlPlane:
  hosts: # three
  - publicAddress: 192.0.2.1
cloudProvider:
  packet: {}   # renamed in 2021
  csiMigration: true
versions: {kubernetes: 1.22.5}
features:
  # nobody uses them
  podPresets:
    enable: true
addons:
  enable: true # yes
