# CoreDNS itself comes with kubeadm. This says how many there are, that they do not share a node, and how many may stop at once.
name: coredns
kubeone: coredns-pdb
title: spread CoreDNS over nodes
gives: names inside the cluster that outlive a node
wanted: features.coreDNS
namespace: kube-system
ready: [Deployment/coredns]
images: {}
manifests: [coredns.yaml]
upstream:
  none: It only patches the Deployment that kubeadm creates.
