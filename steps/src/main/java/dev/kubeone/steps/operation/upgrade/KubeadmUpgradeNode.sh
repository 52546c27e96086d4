#!/usr/bin/env bash
# Purpose: upgrade what of the cluster's configuration and control plane is on this host.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          ROLE                 control-plane or worker
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   files of the API server, where wanted: see write_api_server_files
#          CHANGED_BY_OTHERS    as KubeadmUpgradeApply has it; control planes only
#          ENCRYPTION, and as a secret ENCRYPTION_CONFIGURATION: see encryption/encryption.sh
# Effect:  static pods, certificates and the kubelet's configuration are at the version; the kubelet is left alone

if [[ $ROLE == worker ]]; then
  rm -rf "$KUBEONE_STATE/record"
  upgrade node
  exit 0
fi
if control_plane_done; then
  echo "kubeone: the control plane is already at $KUBERNETES_VERSION"
  exit 0
fi
mark_started
write_api_server_files
if [[ ${ENCRYPTION:-} == given ]]; then write_encryption key || true; fi
keep_changes
# The API server first: it learns of the other members, and then bears the loss of its own.
if depends_on_own_member; then upgrade node --etcd-upgrade=false; fi
upgrade node
give_back_changes
mark_done
changed "control plane $KUBERNETES_VERSION"
