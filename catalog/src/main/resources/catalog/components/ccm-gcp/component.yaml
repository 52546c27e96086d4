# A Service of type LoadBalancer needs a network tag on every node for its firewall rule. By default, each instance must have a tag
# that is a prefix of its name, as in the Terraform example. Otherwise, list the tags in the parameter NODE_TAGS, comma-separated.
name: ccm-gcp
title: deploy Google Cloud's controller manager
gives: Google Cloud node initialization and load balancers
wanted: cloudProvider.gce and cloudProvider.external
reads: [credentials, cloudConfig]
namespace: kube-system
ready: [DaemonSet/cloud-controller-manager]
images:
  controller: registry.k8s.io/cloud-provider-gcp/cloud-controller-manager:v37.0.1
manifests: [controller.yaml]
upstream:
  project: https://github.com/kubernetes/cloud-provider-gcp
  version: v37.0.1
  license: Apache-2.0
  comparedWith:
    - https://github.com/kubernetes/cloud-provider-gcp/blob/v37.0.1/deploy/packages/default/manifest.yaml
  differences:
    - in: [ServiceAccount/cloud-node-controller]
      missing: [all permissions]
      reason: Without --use-service-account-credentials, all controllers run as cloud-controller-manager.
    - in: [DaemonSet/cloud-controller-manager]
      missing: [env KUBERNETES_SERVICE_HOST]
      reason: The controller reaches the API server through the kubernetes Service.
    - in: [DaemonSet/cloud-controller-manager]
      missing: [mount /etc/kubernetes/cloud.config]
      reason: The configuration comes from a Secret or a ConfigMap, not from the host.
