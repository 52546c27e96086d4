#!/usr/bin/env bash
# Purpose: store the new API endpoint in kubeadm's configuration, which completes the change.
# Inputs:  KUBEADM_CONFIG   the desired configuration, at the running version
# Effect:  updates the ConfigMap kubeadm-config

config=/etc/kubernetes/kubeone/kubeadm.yaml
write_file "$config" 0600 "$KUBEADM_CONFIG" || true
kubeadm init phase upload-config kubeadm --config "$config" >/dev/null
changed "ConfigMap kube-system/kubeadm-config"
