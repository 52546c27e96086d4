#!/usr/bin/env bash
# Purpose: configure this host's API server with the features in the manifest, and its other components in the same pause.
# Inputs:  KUBEADM_CONFIG   the desired configuration, at the running version
#          COMPONENTS       optional: the other components that change; see components.sh
#          KUBERNETES_VERSION, API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS, ETCD_FLAGS, ETCD_TAG   see kubeadm/program-flags.sh
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   optional API server files, see write_api_server_files
#          ENCRYPTION, and as secrets ENCRYPTION_CONFIGURATION, ENCRYPTION_FILE: see encryption/encryption.sh
#          KUBEADM_PATCH_<n>   see kubeadm/patches.sh
# Effect:  updates files, flags and the kubeadm configuration and restarts the API server; rolls back on failure.
#          As in an upgrade, a healthy new etcd is kept.

roll_back() {
  local why answers
  echo "kubeone: the API server did not become ready; restoring the previous configuration"
  why=$(last_error kube-apiserver)
  put_files_back kube-apiserver
  put_api_server_back
  # A kubelet ignores a changed manifest if it has not reached an API server since it started.
  respawn kube-apiserver
  if await_restarted_api 180; then answers="and it responds"; else answers="but it does not respond yet"; fi
  forget_api_server
  fail --decision "the API server did not become ready with the features in the manifest; its previous configuration was restored, $answers${why:+; its log ends with: $why}" \
    "check its logs in /var/log/pods on the host, fix the files or flags, then retry"
}

try_settings
return_withdrawn
keep_node_ready
spare_kube_system
old=$(api_server)
# If etcd fails, the API server returns unchanged.
configure_etcd
paused=false
if is_withdrawn kube-apiserver; then paused=true; fi
keep_api_server "$(last_manifest kube-apiserver)"
write_api_server_files
if ! encryption_is_there; then
  # Enable reading first: every API server must have the key before any of them writes encrypted data.
  if write_encryption identity; then rewriting_due; fi
else
  replace_encryption
fi
write_file "${config:?}" 0600 "$KUBEADM_CONFIG" || true
kubeadm init phase control-plane apiserver --config "$config"

restarts=true
if ! $paused && same_manifest; then
  if same_files; then restarts=false; else respawn kube-apiserver; fi
fi
if $restarts; then
  await_api_server "$old" || roll_back
  kubeadm init phase upload-config kubeadm --config "$config" >/dev/null
  disinherit kubeadm
  remove_old_files
  record_anew /etc/kubernetes/manifests/kube-apiserver.yaml
  changed "API server configured"
fi
if [[ -z ${ENCRYPTION:-} ]]; then retire_encryption; fi
forget_api_server
forget_files kube-apiserver
only_flags kube-apiserver
disinherit kube-apiserver

configure_controllers
if ! $restarts && [[ -n ${COMPONENTS:-} ]]; then kubeadm init phase upload-config kubeadm --config "$config" >/dev/null; fi
