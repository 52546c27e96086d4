# etcd gives the room of deleted revisions back only when it is asked to; else its database grows to its quota.
name: etcd-defrag
title: defragment etcd every week
gives: weekly etcd defragmentation
wanted: addons.addons[].name
namespace: kube-system
ready: []
images:
  etcd: {"1.33": registry.k8s.io/etcd:3.5.24-0, "1.34": registry.k8s.io/etcd:3.6.5-0, "1.35": registry.k8s.io/etcd:3.6.6-0, "1.36": registry.k8s.io/etcd:3.6.8-0, "1.37": registry.k8s.io/etcd:3.7.0-0}
manifests: [etcd-defrag.yaml]
upstream:
  project: https://github.com/kubermatic/kubeone
  version: a3c4f6b0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/a3c4f6b0/addons/etcd-defrag/etcd-defrag.yaml
  differences:
    - in: [CronJob/etcd-defrag]
      missing: [env ETCDCTL_API]
      reason: etcdctl uses API version 3 by default.
    - in: [CronJob/etcd-defrag]
      missing: [mount /etc/kubernetes/pki]
      reason: Only the subdirectory with etcd's certificates is mounted.
