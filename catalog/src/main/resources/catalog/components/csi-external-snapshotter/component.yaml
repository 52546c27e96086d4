# The snapshot CRDs and controller are shared by all storage drivers. Each driver has its own sidecar.
name: csi-external-snapshotter
title: deploy the snapshot controller
gives: volume snapshots
wanted: addons.addons[].name
namespace: kube-system
ready: [Deployment/snapshot-controller]
images:
  controller: registry.k8s.io/sig-storage/snapshot-controller:v8.7.0
manifests: [definitions.yaml, controller.yaml]
upstream:
  project: https://github.com/kubernetes-csi/external-snapshotter
  version: v8.7.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-csi/external-snapshotter/tree/v8.7.0/deploy/kubernetes/snapshot-controller
  differences:
    - in: [ServiceAccount/snapshot-controller]
      missing:
        - permission get+list+watch volumegroupsnapshotclasses.groupsnapshot.storage.k8s.io
        - permission create+delete+get+list+patch+update+watch volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io
        - permission patch volumegroupsnapshotcontents/status.groupsnapshot.storage.k8s.io
        - permission get+list+patch+update+watch volumegroupsnapshots.groupsnapshot.storage.k8s.io
        - permission patch+update volumegroupsnapshots/status.groupsnapshot.storage.k8s.io
      reason: Volume group snapshots are disabled with a feature gate, and their CRDs are not installed.
