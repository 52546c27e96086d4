# Flannel carries packets between nodes, Calico enforces network policies. Objects have the names of Calico's own manifest, so
# that a cluster which has them already goes on with its network.
name: canal
kubeone: cni-canal
title: deploy the pod network Canal
gives: a pod network with network policies
wanted: clusterNetwork.cni.canal
enforcesNetworkPolicies: true
# Calico's images are built for x86-64-v2.
amd64Flags: [cx16, lahf_lm, pni, popcnt, sse4_1, sse4_2, ssse3]
namespace: kube-system
ready: [DaemonSet/canal, Deployment/calico-kube-controllers]
images:
  calico: quay.io/calico/calico:v3.33.1
  node: quay.io/calico/node:v3.33.1
  plugins: quay.io/calico/third-party-cni-plugins:v3.33.1
  flannel: ghcr.io/flannel-io/flannel:v0.28.10
manifests: [resources.yaml, canal.yaml]
upstream:
  project: https://github.com/projectcalico/calico
  version: v3.33.1
  license: Apache-2.0
  comparedWith:
    - https://github.com/projectcalico/calico/blob/v3.33.1/manifests/canal.yaml
  differences:
    - in: [ServiceAccount/calico-kube-controllers]
      missing:
        - permission create+delete+get+list+patch+update+watch *.projectcalico.org
        - permission create+delete+get+list+watch apiservices.apiregistration.k8s.io
        - permission delete customresourcedefinitions.apiextensions.k8s.io
        - permission create+get+list+patch+update+watch datastoremigrations.migration.projectcalico.org
        - permission create+get+list+patch+update+watch datastoremigrations/status.migration.projectcalico.org
      reason: Only a DatastoreMigration to Calico's v3 CRDs needs these, and its CRD is not installed. They would allow deleting
        any CRD.
    - in: [DaemonSet/canal]
      missing: [container ebpf-bootstrap, mount /sys/fs/bpf, envFrom ConfigMap/kubernetes-services-endpoint]
      reason: These are for Calico's eBPF data plane, which Canal does not use.
    - in: [DaemonSet/canal/kube-flannel]
      missing: [env POD_NAME, env POD_NAMESPACE]
      reason: flannel takes the node name from NODE_NAME and does not query its own pod.
    - in: [DaemonSet/canal/kube-flannel]
      missing: [env FLANNELD_IFACE, env FLANNELD_IP_MASQ]
      reason: The flags --iface and --ip-masq set the same.
