# The cache of names for clusters whose services Cilium serves: a pod on each node, to which Cilium leads what pods ask CoreDNS.
name: nodelocaldns-cilium
title: deploy the node-local DNS cache behind Cilium
gives: a DNS cache on each node, with Cilium replacing kube-proxy
wanted: clusterNetwork.cni.cilium.enableLocalRedirectPolicy
after: [cilium, coredns]
namespace: kube-system
ready: [DaemonSet/cilium-node-local-dns]
images:
  cache: registry.k8s.io/dns/k8s-dns-node-cache:1.27.1
manifests: [nodelocaldns.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/node-local-dns
  version: 1.27.1
  license: Apache-2.0
  # KubeOne's manifest for this setup. Template expressions in the file are replaced by VALUE.
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/v1.15.2/addons/nodelocaldns-cilium/nodelocaldns.yaml
  cluster:
    clusterNetwork:
      cni: {cilium: {kubeProxyReplacement: strict, enableLocalRedirectPolicy: true}}
      kubeProxy: {skipInstallation: true}
    features: {nodeLocalDNS: {deploy: false}}
  differences:
    - in: [DaemonSet/cilium-node-local-dns]
      missing: [flag --localip=VALUE]
      reason: Upstream has a template placeholder here; ours is the value from the cluster manifest.
