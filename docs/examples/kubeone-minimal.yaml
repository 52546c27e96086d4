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
    canal: {}

controlPlane:
  hosts:
    - publicAddress: 203.0.113.11
      sshUsername: ubuntu
      sshPrivateKeyFile: ~/.ssh/id_ed25519
      taints: []     # removes the control plane taint so that workloads can run here
