#!/usr/bin/env bash
# Purpose: make this host the cluster's first control plane.
# Inputs:  KUBEADM_CONFIG   content of the kubeadm configuration
#          ENDPOINT, ENDPOINT_PORT   see endpoint/own-endpoint.sh
#          AUDIT_POLICY, … API_SERVER_FILE_<n>   files of the API server, where wanted: see write_api_server_files
#          ENCRYPTION, and as a secret ENCRYPTION_CONFIGURATION: see encryption/encryption.sh
# Effect:  a running control plane that the endpoint leads to. An attempt that a crash or a failure ended goes on where the
#          API server runs already, and is cleared otherwise.

config=/etc/kubernetes/kubeone/kubeadm.yaml
write_file "$config" 0600 "$KUBEADM_CONFIG" || true
write_api_server_files
if [[ -e $KUBEONE_STATE/initialized ]]; then
  if [[ -e /etc/kubernetes/admin.conf || -d /var/lib/etcd/member ]]; then
    echo "kubeone: the control plane is initialised already"
    await_endpoint
    exit 0
  fi
  # Somebody has reset the host with kubeadm, which leaves our mark.
  rm -f "$KUBEONE_STATE/initialized"
fi
wanted=$(sha256sum <"$config")
rest=()
# Only what this script itself began may be cleared: nobody can have stored anything in it yet.
if [[ -e $KUBEONE_STATE/init-started ]]; then
  if [[ $(<"$KUBEONE_STATE/init-started") == "$wanted" ]] && own_api; then
    echo "kubeone: the API server runs; the phases after it go on"
    rest=("--skip-phases=preflight,certs,kubeconfig,etcd,control-plane,kubelet-start,wait-control-plane")
  else
    clear_attempt
  fi
elif [[ -e /etc/kubernetes/admin.conf || -d /var/lib/etcd/member ]]; then
  fail "there is a cluster on this host that kubeone did not make" "take the host out of the manifest, or reset it"
fi
try_kubelet_flags
echo "$wanted" >"$KUBEONE_STATE/init-started"
if ((${#rest[@]} == 0)); then
  remove_earlier_node
  rm -rf "$KUBEONE_STATE/record" # of an earlier node
  write_encryption key || true
fi
endpoint_rules -D # of an attempt that was killed
said=$(mktemp)
trap 'endpoint_rules -D; rm -f "$said"' EXIT
endpoint_rules -I
rest+=("--ignore-preflight-errors=$(spared_checks)")
before=$(api_server_starts)
kubeadm init --config "$config" --skip-token-print --skip-certificate-key-print "${rest[@]}" > >(tee "$said") 2>&1 &
initialising=$!
await_kubeadm "$initialising" "$before" false
if ! wait "$initialising"; then
  why_kubeadm_failed "$said" own_api
  exit 1
fi
spare_kube_system
changed "control plane initialised"
endpoint_rules -D
# Until the endpoint leads here no other host can join: with another endpoint the host is reset and initialised again.
await_endpoint
touch "$KUBEONE_STATE/initialized"
rm -f "$KUBEONE_STATE/init-started"
