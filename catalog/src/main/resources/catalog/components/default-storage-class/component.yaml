# The classes that volumes and snapshots of the provider's driver have when nothing else is asked for. Their names are KubeOne's:
# claims refer to them.
name: default-storage-class
title: set the default storage class
gives: volumes for claims that name no class
wanted: addons.addons[].name
after: [csi-external-snapshotter]
namespace: kube-system
ready: []
images: {}
manifests: [aws.yaml, azure.yaml, digitalocean.yaml, gce.yaml, hetzner.yaml, kubevirt.yaml, nutanix.yaml, openstack.yaml, vmwareCloudDirector.yaml, vsphere.yaml]
upstream:
  none: It contains only storage and snapshot classes, and no workload.
