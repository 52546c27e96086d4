name: ccm-hetzner
title: deploy Hetzner's cloud controller manager
gives: Hetzner node initialization and load balancers
wanted: cloudProvider.hetzner and cloudProvider.external
reads: [credentials]
namespace: kube-system
ready: [Deployment/hcloud-cloud-controller-manager]
images:
  controller: docker.io/hetznercloud/hcloud-cloud-controller-manager:v1.39.2
manifests: [controller.yaml]
upstream:
  project: https://github.com/hetznercloud/hcloud-cloud-controller-manager
  version: v1.39.2
  license: Apache-2.0
  comparedWith:
    - https://github.com/hetznercloud/hcloud-cloud-controller-manager/blob/v1.39.2/deploy/ccm-networks.yaml
  differences:
    - in: [Deployment/hcloud-cloud-controller-manager]
      missing:
        - flag --allocate-node-cidrs=true
        - flag --cluster-cidr
        - flag --feature-gates=CloudControllerManagerWatchBasedRoutesReconciliation=true
      reason: These configure cloud routes. kube-controller-manager allocates pod CIDRs, and the pod network needs no cloud
        routes.
