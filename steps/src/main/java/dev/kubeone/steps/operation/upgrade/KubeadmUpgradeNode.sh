#!/usr/bin/env bash
# Purpose: upgrade this host's kubelet configuration and control plane components.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          ROLE                 control-plane or worker
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   optional API server files; see write_api_server_files
#          FAST, NODE, CHANGED_BY_OTHERS   see KubeadmUpgradeApply.sh; control plane nodes only
#          KUBEADM_PATCH_<n>    see kubeadm/patches.sh
#          ENCRYPTION, and as a secret ENCRYPTION_CONFIGURATION: see encryption/encryption.sh
# Effect:  static pods, certificates and the kubelet's configuration are upgraded; the kubelet binary is not

if [[ $ROLE == worker ]]; then
  rm -rf "$KUBEONE_STATE/record"
  upgrade node
  flags=$(upgraded_kubeadm_flags)
  write_file "${kubeadm_flags:?}" "0$(stat -c %a "$kubeadm_flags")" "$flags"$'\n' as-it-is || true
  exit 0
fi
if control_plane_done; then
  echo "kubeone: the control plane is already at $KUBERNETES_VERSION"
  exit 0
fi
require_files
mark_started
write_api_server_files
write_patches
if [[ ${ENCRYPTION:-} == given ]]; then write_encryption key || true; fi
keep_changes
upgrade node phase preflight
if [[ ${FAST:-} == true ]] || lacks_phases; then
  replace_static_pods
  upgrade node --skip-phases=preflight,control-plane
else
  replace_etcd
  upgrade node --skip-phases=preflight --etcd-upgrade=false --patches "${patches:?}"
fi
give_back_changes
mark_done
changed "control plane $KUBERNETES_VERSION"
