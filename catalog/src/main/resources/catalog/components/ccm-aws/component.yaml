# Sets each node's provider ID, zone and addresses, and provisions load balancers. It authenticates with the instance profile of
# the control planes, or with your keys if the parameter STATIC_CREDENTIALS is set.
name: ccm-aws
title: deploy AWS' cloud controller manager
gives: AWS node initialization and load balancers
wanted: cloudProvider.aws and cloudProvider.external
reads: [credentials, cloudConfig]
namespace: kube-system
ready: [DaemonSet/aws-cloud-controller-manager]
images:
  controller:
    "1.33": registry.k8s.io/provider-aws/cloud-controller-manager:v1.33.0
    "1.34": registry.k8s.io/provider-aws/cloud-controller-manager:v1.34.0
    "1.35": registry.k8s.io/provider-aws/cloud-controller-manager:v1.35.2
    "1.36": registry.k8s.io/provider-aws/cloud-controller-manager:v1.36.1
    "1.37": registry.k8s.io/provider-aws/cloud-controller-manager:v1.37.0
manifests: [controller.yaml]
upstream:
  project: https://github.com/kubernetes/cloud-provider-aws
  version: v1.37.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes/cloud-provider-aws/tree/v1.37.0/charts/aws-cloud-controller-manager
