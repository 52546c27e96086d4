# Has the secrets store driver ask HashiCorp Vault: github.com/hashicorp/vault-csi-provider.
name: csi-vault-secret-provider
title: deploy the Vault provider of the secrets store driver
gives: HashiCorp Vault support for the Secrets Store CSI driver
wanted: addons.addons[].name
needs: [secrets-store-csi-driver]
namespace: kube-system
ready: [DaemonSet/vault-csi-provider]
images:
  vault: docker.io/hashicorp/vault-csi-provider:1.7.4
manifests: [provider.yaml]
upstream:
  project: https://github.com/hashicorp/vault-csi-provider
  version: 1.7.4
  license: BUSL-1.1
  comparedWith:
    - https://github.com/hashicorp/vault-csi-provider/blob/v1.7.4/deployment/vault-csi-provider.yaml
  differences:
    - in: [DaemonSet/vault-csi-provider]
      missing: [flag --log-level]
      reason: Upstream sets the binary's default value.
    - in: [DaemonSet/vault-csi-provider]
      missing: [mount /provider from /var/run/secrets-store-csi-providers]
      reason: The socket is in /etc/kubernetes/secrets-store-csi-providers, where the driver also looks for providers.
