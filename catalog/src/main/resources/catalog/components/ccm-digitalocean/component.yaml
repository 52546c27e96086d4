name: ccm-digitalocean
title: deploy DigitalOcean's cloud controller manager
gives: DigitalOcean node initialization and load balancers
wanted: cloudProvider.digitalocean and cloudProvider.external
reads: [credentials]
namespace: kube-system
ready: [Deployment/digitalocean-cloud-controller-manager]
images:
  controller: docker.io/digitalocean/digitalocean-cloud-controller-manager:v0.1.71
manifests: [controller.yaml]
upstream:
  project: https://github.com/digitalocean/digitalocean-cloud-controller-manager
  version: v0.1.71
  license: Apache-2.0
  comparedWith:
    - https://github.com/digitalocean/digitalocean-cloud-controller-manager/blob/v0.1.71/releases/digitalocean-cloud-controller-manager/v0.1.71.yml
