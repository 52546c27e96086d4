#!/usr/bin/env bash
# Purpose: configure this host's control plane components. Its API server keeps its settings.
# Inputs:  COMPONENTS       any of etcd, kube-controller-manager and kube-scheduler, separated by spaces
#          KUBEADM_CONFIG   the desired configuration, at the running version
#          KUBERNETES_VERSION, API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS, ETCD_FLAGS, ETCD_TAG   see kubeadm/program-flags.sh
#          KUBEADM_PATCH_<n>   see kubeadm/patches.sh
# Effect:  updates flags and the kubeadm configuration and restarts each component; rolls a component back on failure

try_settings
return_withdrawn
write_file "${config:?}" 0600 "$KUBEADM_CONFIG" || true
configure_etcd
if is_withdrawn kube-apiserver; then start_api_server; fi
configure_controllers
kubeadm init phase upload-config kubeadm --config "$config" >/dev/null
