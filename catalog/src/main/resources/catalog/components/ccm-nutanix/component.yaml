name: ccm-nutanix
title: deploy Nutanix' cloud controller manager
gives: Prism Central node initialization
wanted: cloudProvider.nutanix and cloudProvider.external
reads: [credentials]
namespace: kube-system
ready: [Deployment/nutanix-cloud-controller-manager]
images:
  controller: ghcr.io/nutanix-cloud-native/cloud-provider-nutanix/controller:v0.6.3
manifests: [controller.yaml]
upstream:
  project: https://github.com/nutanix-cloud-native/cloud-provider-nutanix
  version: v0.6.3
  license: Apache-2.0
  comparedWith:
    - https://github.com/nutanix-cloud-native/cloud-provider-nutanix/blob/v0.6.3/manifests/cloud-provider-nutanix-deployment.yaml
    - https://github.com/nutanix-cloud-native/cloud-provider-nutanix/blob/v0.6.3/manifests/rbac.yaml
