# The controller manager manages load balancers and removes deleted nodes. The node manager initializes each node.
name: ccm-azure
title: deploy Azure's cloud controller manager
gives: Azure node initialization and load balancers
wanted: cloudProvider.azure and cloudProvider.external
reads: [cloudConfig]
namespace: kube-system
ready: [Deployment/cloud-controller-manager, DaemonSet/cloud-node-manager]
images:
  controller:
    "1.33": mcr.microsoft.com/oss/kubernetes/azure-cloud-controller-manager:v1.33.3
    "1.34": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-controller-manager:v1.34.10
    "1.35": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-controller-manager:v1.35.9
    "1.36": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-controller-manager:v1.36.7
    "1.37": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-controller-manager:v1.37.0
  nodes:
    "1.33": mcr.microsoft.com/oss/kubernetes/azure-cloud-node-manager:v1.33.3
    "1.34": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-node-manager:v1.34.10
    "1.35": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-node-manager:v1.35.9
    "1.36": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-node-manager:v1.36.7
    "1.37": mcr.microsoft.com/oss/v2/kubernetes/azure-cloud-node-manager:v1.37.0
manifests: [controller.yaml, nodes.yaml]
upstream:
  project: https://github.com/kubernetes-sigs/cloud-provider-azure
  version: v1.37.0
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes-sigs/cloud-provider-azure/tree/v1.37.0/helm/cloud-provider-azure
  helmValues: [infra.clusterName=example]
  differences:
    - in: [User/cloud-controller-manager]
      missing: [all permissions]
      reason: The controller authenticates as its service account, never as this user.
    - in: [DaemonSet/cloud-node-manager-windows]
      missing: [workload]
      reason: Windows nodes are not supported.
    - in: [Deployment/cloud-controller-manager]
      missing: [flag --allocate-node-cidrs=true, flag --cluster-cidr, flag --configure-cloud-routes=true]
      reason: kube-controller-manager allocates pod CIDRs, and the pod network needs no cloud routes.
    - in: [Deployment/cloud-controller-manager]
      missing: [flag --cloud-config=/etc/kubernetes/azure.json, mount /etc/kubernetes]
      reason: The configuration is the key cloud-config of the Secret cloud-config.
    - in: [Deployment/cloud-controller-manager]
      missing: [mount /etc/ssl]
      reason: The controller trusts the image's CAs, or those of certificateAuthority in the cluster manifest.
