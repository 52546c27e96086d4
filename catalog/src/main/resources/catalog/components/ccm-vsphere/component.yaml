# As in KubeOne, cloudConfig refers to the Secret vsphere-ccm-credentials.
name: ccm-vsphere
title: deploy vSphere's cloud controller manager
gives: vCenter node initialization
wanted: cloudProvider.vsphere and cloudProvider.external
reads: [credentials, cloudConfig]
namespace: kube-system
ready: [DaemonSet/vsphere-cpi]
images:
  controller:
    "1.33": registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.33.0
    "1.34": registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.34.0
    "1.35": registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.35.1
    "1.36": registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.36.0
    "1.37": registry.k8s.io/cloud-pv-vsphere/cloud-provider-vsphere:v1.37.0
manifests: [controller.yaml]
upstream:
  project: https://github.com/kubernetes/cloud-provider-vsphere
  version: v1.37.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes/cloud-provider-vsphere/tree/v1.37.0/charts/vsphere-cpi
  helmValues: [config.enabled=true]
  differences:
    - in: [User/cloud-controller-manager]
      missing: [all permissions]
      reason: The controller authenticates as its service account, never as this user.
    - in: [DaemonSet/vsphere-cpi]
      missing: [flag --cloud-config=/etc/cloud/vsphere.conf]
      reason: The configuration is the key cloud-config of the Secret cloud-config.
