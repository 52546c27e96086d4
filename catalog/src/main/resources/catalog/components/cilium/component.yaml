# One agent on each node carries packets, enforces network policies and, where the manifest says so, serves services in
# kube-proxy's place. Objects have the names of Cilium's own chart, so that a cluster which has them already goes on with its
# network. The operator brings Cilium's kinds itself.
name: cilium
kubeone: cni-cilium
title: deploy the pod network Cilium
gives: a pod network with network policies, on eBPF
wanted: clusterNetwork.cni.cilium
enforcesNetworkPolicies: true
namespace: kube-system
ready: [DaemonSet/cilium, DaemonSet/cilium-envoy, Deployment/cilium-operator]
images:
  agent: quay.io/cilium/cilium:v1.19.6
  operator: quay.io/cilium/operator-generic:v1.19.6
  envoy: quay.io/cilium/cilium-envoy:v1.36.9-1782267392-edeb3f2af56c37c407efa1f63f0b32f595399bbc
  relay: quay.io/cilium/hubble-relay:v1.19.6
  certificates: quay.io/cilium/certgen:v0.4.6
  interface: quay.io/cilium/hubble-ui:v0.13.5
  interfaceBackend: quay.io/cilium/hubble-ui-backend:v0.13.5
manifests: [access.yaml, agent.yaml, configuration.yaml, envoy.yaml, hubble.yaml, operator.yaml]
