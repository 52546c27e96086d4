# A cache of names on each node: pods ask it in CoreDNS's place, at the same address.
name: nodelocaldns
title: deploy the node-local DNS cache
gives: a DNS cache on each node
wanted: features.nodeLocalDNS.deploy
after: [coredns]
namespace: kube-system
ready: [DaemonSet/node-local-dns]
images:
  cache: registry.k8s.io/dns/k8s-dns-node-cache:1.27.1
manifests: [nodelocaldns.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/node-local-dns
  version: 1.27.1
  license: Apache-2.0
  # KubeOne's rendering of the manifest in kubernetes/kubernetes. Template expressions in the file are replaced by VALUE.
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/v1.15.2/addons/nodelocaldns/nodelocaldns.yaml
  differences:
    - in: [DaemonSet/node-local-dns]
      missing: [flag --localip=VALUE]
      reason: Upstream has a template placeholder here; ours is the value from the cluster manifest.
