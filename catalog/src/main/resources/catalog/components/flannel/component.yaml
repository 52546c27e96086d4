# One agent on each node gives pods their addresses and carries their packets to other nodes.
name: flannel
title: deploy the pod network flannel
gives: a pod network, without network policies
wanted: clusterNetwork.cni.flannel
namespace: kube-flannel
ready: [DaemonSet/kube-flannel-ds]
images:
  flannel: ghcr.io/flannel-io/flannel:v0.28.10
  plugin: ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3
manifests: [flannel.yaml]
upstream:
  project: https://github.com/flannel-io/flannel
  version: v0.28.10
  license: Apache-2.0
  # Compared with the manifest of the preceding patch release.
  comparedWith:
    - https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/kube-flannel.yml
  cluster: {clusterNetwork: {cni: {flannel: {}}}}
  differences:
    - in: [ServiceAccount/flannel, DaemonSet/kube-flannel-ds]
      missing: [permission get pods, env POD_NAME, env POD_NAMESPACE]
      reason: flannel takes the node name from NODE_NAME and does not query its own pod.
    - in: [DaemonSet/kube-flannel-ds]
      missing: [env EVENT_QUEUE_DEPTH, env CONT_WHEN_CACHE_NOT_READY]
      reason: Upstream sets the binary's default value.
