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
ready: [DaemonSet/cilium, DaemonSet/cilium-envoy, Deployment/cilium-operator, Deployment/hubble-relay, Deployment/hubble-ui]
images:
  agent: quay.io/cilium/cilium:v1.20.6
  operator: quay.io/cilium/operator-generic:v1.20.6
  envoy: quay.io/cilium/cilium-envoy:v1.39.6-1797429936-be3ad306cce229ce1db92133f22896ce20ebaae8
  relay: quay.io/cilium/hubble-relay:v1.20.6
  certificates: quay.io/cilium/certgen:v0.4.15
  interface: quay.io/cilium/hubble-ui:v0.13.7
  interfaceBackend: quay.io/cilium/hubble-ui-backend:v0.13.7
manifests: [access.yaml, agent.yaml, configuration.yaml, envoy.yaml, hubble.yaml, operator.yaml]
upstream:
  project: https://github.com/cilium/cilium
  version: v1.20.6
  license: Apache-2.0
  comparedWith:
    - https://github.com/cilium/cilium/tree/v1.20.6/install/kubernetes/cilium
  helmValues: [cni.exclusive=false, hubble.relay.enabled=true, hubble.ui.enabled=true, hubble.tls.auto.method=cronJob]
  cluster: {clusterNetwork: {cni: {cilium: {enableHubble: true}}}}
  differences:
    - in: [ServiceAccount/hubble-generate-certs]
      missing:
        - permission update secrets named hubble-metrics-server-certs in kube-system
        - permission update secrets named hubble-relay-server-certs in kube-system
        - permission update secrets named hubble-ui-client-certs in kube-system
      reason: These certificates are not generated.
    - in: [DaemonSet/cilium]
      missing: [env CGROUP_ROOT, env BIN_PATH]
      reason: Our init scripts contain these paths.
    - in: [DaemonSet/cilium/cilium-agent]
      missing: [env CILIUM_CLUSTERMESH_CONFIG, mount /var/lib/cilium/clustermesh]
      reason: Cluster Mesh is not supported.
    - in: [DaemonSet/cilium/cilium-agent]
      missing: [env GOMEMLIMIT]
      reason: Upstream derives it from the memory limit, and the agent has none.
    - in: [Deployment/cilium-operator]
      missing: [flag --debug]
      reason: The operator reads the key debug from the mounted ConfigMap.
    - in: [Job/hubble-generate-certs-bc4d9417c6, CronJob/hubble-generate-certs]
      missing: [env CILIUM_CERTGEN_CONFIG=<text fe22c109>]
      reason: The same two certificates, in another YAML layout.
