# Load balancers are named after the cluster. To keep load balancers that were created under another name, set the parameter
# CLUSTER_NAME.
name: ccm-openstack
title: deploy OpenStack's cloud controller manager
gives: OpenStack node initialization and load balancers
wanted: cloudProvider.openstack and cloudProvider.external
reads: [cloudConfig]
namespace: kube-system
ready: [DaemonSet/openstack-cloud-controller-manager]
images:
  controller:
    "1.33": registry.k8s.io/provider-os/openstack-cloud-controller-manager:v1.33.1
    "1.34": registry.k8s.io/provider-os/openstack-cloud-controller-manager:v1.34.1
    "1.35": registry.k8s.io/provider-os/openstack-cloud-controller-manager:v1.35.0
    "1.36": registry.k8s.io/provider-os/openstack-cloud-controller-manager:v1.36.0
    "1.37": registry.k8s.io/provider-os/openstack-cloud-controller-manager:v1.37.1
manifests: [controller.yaml]
upstream:
  project: https://github.com/kubernetes/cloud-provider-openstack
  version: v1.37.1
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes/cloud-provider-openstack/tree/v1.37.1/charts/openstack-cloud-controller-manager
  helmValues: [cluster.name=example]
  differences:
    - in: [DaemonSet/openstack-cloud-controller-manager]
      missing: [flag --v=2]
      reason: The controller logs at verbosity 1.
    - in: [DaemonSet/openstack-cloud-controller-manager]
      missing: [flag --cloud-config=/etc/config/cloud.conf]
      reason: The configuration is the key cloud-config of the Secret cloud-config.
    - in: [DaemonSet/openstack-cloud-controller-manager]
      missing: [mount /usr/libexec/kubernetes/kubelet-plugins/volume/exec, mount /etc/kubernetes/pki]
      reason: The controller needs neither FlexVolume plugins nor the cluster's keys. Pass a private CA with certificateAuthority.
