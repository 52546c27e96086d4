# Flannel carries packets between nodes, Calico enforces network policies. Objects have the names of Calico's own manifest, so
# that a cluster which has them already goes on with its network.
name: canal
kubeone: cni-canal
title: deploy the pod network Canal
gives: a pod network with network policies
wanted: clusterNetwork.cni.canal
enforcesNetworkPolicies: true
namespace: kube-system
ready: [DaemonSet/canal, Deployment/calico-kube-controllers]
images:
  cni: quay.io/calico/cni:v3.32.1
  node: quay.io/calico/node:v3.32.1
  controllers: quay.io/calico/kube-controllers:v3.32.1
  flannel: ghcr.io/flannel-io/flannel:v0.28.10
manifests: [resources.yaml, canal.yaml]
