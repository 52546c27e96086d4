#!/usr/bin/env bash
# Purpose: make this host the cluster's first control plane.
# Inputs:  KUBEADM_CONFIG   content of the kubeadm configuration
#          ENDPOINT, ENDPOINT_PORT   see endpoint/own-endpoint.sh
#          SEED             optional directory with the pki and data/member of a restored backup
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   optional API server files, see write_api_server_files
#          KUBEADM_PATCH_<n>   see kubeadm/patches.sh
#          ENCRYPTION, and as a secret ENCRYPTION_CONFIGURATION: see encryption/encryption.sh
# Effect:  a running control plane behind the endpoint. A crashed or failed attempt is resumed if the API server is
#          already running, and is cleaned up otherwise.

config=/etc/kubernetes/kubeone/kubeadm.yaml
write_file "$config" 0600 "$KUBEADM_CONFIG" || true
write_api_server_files
write_patches
if [[ -e $KUBEONE_STATE/initialized ]]; then
  if [[ -e /etc/kubernetes/admin.conf || -d /var/lib/etcd/member ]]; then
    echo "kubeone: the control plane is already initialized"
    await_endpoint
    exit 0
  fi
  # The host was reset with kubeadm, which does not remove the marker.
  rm -f "$KUBEONE_STATE/initialized"
fi
wanted=$(sha256sum <"$config")
rest=()
# Clean up only an attempt that this script started, because it cannot contain user data yet.
if [[ -e $KUBEONE_STATE/init-started ]]; then
  if [[ $(<"$KUBEONE_STATE/init-started") == "$wanted" ]] && own_api; then
    echo "kubeone: the API server is running; resuming with the remaining phases"
    rest=("--skip-phases=preflight,certs,kubeconfig,etcd,control-plane,kubelet-start,wait-control-plane")
  else
    clear_attempt
  fi
elif [[ -e /etc/kubernetes/admin.conf || -d /var/lib/etcd/member ]]; then
  fail "this host has a cluster that kubeone did not create" "remove the host from the manifest, or adopt its cluster with apply --adopt"
fi
try_kubelet_flags
echo "$wanted" >"$KUBEONE_STATE/init-started"
if ((${#rest[@]} == 0)); then
  remove_earlier_node
  rm -rf "$KUBEONE_STATE/record" # left by a previous node
  if [[ -n ${SEED:-} ]]; then
    install -d -m 700 /var/lib/etcd
    cp -a "$SEED/pki" /etc/kubernetes/
    cp -a "$SEED/data/member" /var/lib/etcd/
  else
    found_etcd "$config"
  fi
  write_encryption key || true
fi
end_redirect # left by a killed attempt
said=$(mktemp)
trap 'end_redirect; rm -f "$said"' EXIT
redirect_endpoint
rest+=("--ignore-preflight-errors=$(spared_checks)" --ignore-preflight-errors=DirAvailable--var-lib-etcd)
before=$(api_server_starts)
kubeadm init --config "$config" --skip-token-print --skip-certificate-key-print "${rest[@]}" > >(tee "$said") 2>&1 &
initialising=$!
await_kubeadm "$initialising" "$before" false
if ! wait "$initialising"; then
  why_kubeadm_failed "$said" own_api
  exit 1
fi
if [[ -n ${SEED:-} ]]; then follow_bundle; fi
spare_kube_system
changed "control plane initialized"
end_redirect
# No other host can join until the endpoint forwards here. If the endpoint is changed, this host is reset and initialized again.
await_endpoint
flush_node
touch "$KUBEONE_STATE/initialized"
rm -f "$KUBEONE_STATE/init-started"
