# Snapshots of etcd and the cluster's authorities in a restic repository, encrypted. Objects have the names that KubeOne gives them.
name: backups-restic
title: back up etcd and the cluster CAs with restic
gives: restic backups every 30 minutes
wanted: addons.addons[].name
namespace: kube-system
ready: []
images:
  etcd: {"1.33": registry.k8s.io/etcd:3.5.24-0, "1.34": registry.k8s.io/etcd:3.6.5-0, "1.35": registry.k8s.io/etcd:3.6.6-0, "1.36": registry.k8s.io/etcd:3.6.8-0, "1.37": registry.k8s.io/etcd:3.7.0-0}
  restic: ghcr.io/restic/restic:0.19.1
manifests: [backups-restic.yaml]
upstream:
  project: https://github.com/kubermatic/kubeone
  version: d3bf1a0d
  license: Apache-2.0
  # Template expressions in the file are replaced by VALUE.
  comparedWith:
    - https://github.com/kubermatic/kubeone/blob/d3bf1a0d/addons/backups-restic/backups-restic.yaml
  differences:
    - in: [CronJob/etcd-s3-backup/snapshotter]
      missing: [env ETCDCTL_API]
      reason: etcdctl uses API version 3 by default.
    - in: [CronJob/etcd-s3-backup/snapshotter]
      missing: [env ETCDCTL_DIAL_TIMEOUT]
      reason: The default of 2 s is enough for the etcd member on the same host.
    - in: [CronJob/etcd-s3-backup]
      missing: [env ETCD_HOSTNAME, "flag --host=${ETCD_HOSTNAME}"]
      reason: Our script takes the node name from NODE_NAME.
    - in: [CronJob/etcd-s3-backup/uploader]
      missing: [env RESTIC_REPOSITORY=VALUE, env AWS_DEFAULT_REGION=VALUE]
      reason: Upstream has a template placeholder here; ours is the value from the cluster manifest.
