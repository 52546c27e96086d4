apiVersion: kubeone.io/v1alpha1
kind: KubeOneCluster
name: t
hosts:
staticWorkers:
machineController:
  provider: gce
cloudProvider:
  name: aws
