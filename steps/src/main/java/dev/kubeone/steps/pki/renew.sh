#!/usr/bin/env bash
# Purpose: a function that renews the certificates of a running control plane. Needs controlplane/api-server.sh, kubelet/respawn.sh,
#          bundle.sh and user-pods.sh.
# Inputs:  none
# Effect:  none by itself

restart_due=$KUBEONE_STATE/certificates-renewed

# renew_certificates <seconds> [kubeadm arguments…]: renews all if one expires within that time, and restarts the components that read
# them only at startup, the API server first. Without --config, kubeadm reads the cluster's configuration.
renew_certificates() {
  if any_ends_within "$1"; then
    install -d -m 700 "$KUBEONE_STATE"
    touch "$restart_due"
    kubeadm certs renew all "${@:2}" >/dev/null
    follow_bundle
    changed "control plane certificates"
  fi
  if [[ ! -e $restart_due ]]; then return 0; fi
  # etcd reads its certificates for each connection.
  restart_api_server
  respawn kube-controller-manager kube-scheduler
  wait_until 180 "the controller manager and the scheduler to restart" all_run kube-controller-manager kube-scheduler ||
    fail "the controller manager or the scheduler did not restart" "check their logs in /var/log/pods on the host, then retry"
  restart_credential_users
  rm -f "$restart_due"
}
