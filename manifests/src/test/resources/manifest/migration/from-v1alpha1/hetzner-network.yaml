apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: p
cloudProvider:
  name: hetzner
clusterNetwork:
  # made by Terraform
  networkID: "4711" # by name
