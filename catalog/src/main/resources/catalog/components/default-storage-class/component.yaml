# The default StorageClass and VolumeSnapshotClass of the provider's driver. The names match KubeOne's, because existing claims
# refer to them.
name: default-storage-class
title: set the default storage class
gives: a default StorageClass
wanted: addons.addons[].name
after: [csi-external-snapshotter]
namespace: kube-system
ready: []
images: {}
manifests: [aws.yaml, azure.yaml, digitalocean.yaml, gce.yaml, hetzner.yaml, kubevirt.yaml, nutanix.yaml, openstack.yaml, vmwareCloudDirector.yaml, vsphere.yaml]
upstream:
  none: It contains only storage and snapshot classes, and no workload.
