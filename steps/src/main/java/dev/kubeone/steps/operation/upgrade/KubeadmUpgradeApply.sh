#!/usr/bin/env bash
# Purpose: update the cluster's kubeadm configuration from the manifest, and upgrade the first control plane node.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          KUBEADM_CONFIG       the desired configuration, at the running version
#          FAST, NODE           "true" to replace the static pods together, and the name of this host's node
#          CHANGED_BY_OTHERS    user changes to CoreDNS and kube-proxy, which kubeadm replaces: lines of name and JSON
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   optional API server files; see write_api_server_files
#          KUBEADM_PATCH_<n>    see kubeadm/patches.sh
#          ENCRYPTION, and as a secret ENCRYPTION_CONFIGURATION: see encryption/encryption.sh
# Effect:  this host's control plane, the cluster's shared settings, CoreDNS and kube-proxy are upgraded

if control_plane_done; then
  echo "kubeone: the control plane is already at $KUBERNETES_VERSION"
  exit 0
fi
require_files
mark_started
write_api_server_files
write_patches
if [[ ${ENCRYPTION:-} == given ]]; then write_encryption key || true; fi
spare_kube_system
config=/etc/kubernetes/kubeone/kubeadm.yaml
write_file "$config" 0600 "$KUBEADM_CONFIG" || true
kubeadm init phase upload-config kubeadm --config "$config"
# The preflight checks need both ConfigMaps, but an existing kubelet configuration is replaced only after they pass.
if ! admin -n kube-system get configmap kubelet-config >/dev/null 2>&1; then kubeadm init phase upload-config kubelet --config "$config"; fi

keep_changes

await_control_planes
extend_log_early &
if lacks_phases; then upgrade node phase preflight; else upgrade apply phase preflight "v$KUBERNETES_VERSION" --yes; fi
wait
kubeadm init phase upload-config kubelet --config "$config"
if lacks_phases; then
  replace_static_pods
  sed -i "s/^kubernetesVersion: .*/kubernetesVersion: v$KUBERNETES_VERSION/" "$config"
  kubeadm init phase upload-config kubeadm --config "$config"
  upgrade node --skip-phases=preflight,control-plane
elif [[ ${FAST:-} == true ]]; then
  replace_static_pods
  upgrade apply "v$KUBERNETES_VERSION" --yes --skip-phases=preflight,control-plane
else
  replace_etcd
  upgrade apply "v$KUBERNETES_VERSION" --yes --skip-phases=preflight --etcd-upgrade=false --patches "${patches:?}"
fi
give_back_changes
mark_done
changed "control plane $KUBERNETES_VERSION"
