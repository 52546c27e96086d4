# CoreDNS itself comes with kubeadm. This says how many there are, that they do not share a node, and how many may stop at once.
name: coredns
kubeone: coredns-pdb
title: spread CoreDNS across nodes
gives: cluster DNS that tolerates a node failure
wanted: features.coreDNS
namespace: kube-system
ready: [Deployment/coredns]
images: {}
manifests: [coredns.yaml]
upstream:
  none: It only patches the Deployment that kubeadm creates.
