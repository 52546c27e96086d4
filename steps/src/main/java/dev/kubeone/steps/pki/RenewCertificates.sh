#!/usr/bin/env bash
# Purpose: renew this host's control plane certificates before they expire, and add missing names to the API server certificate.
# Inputs:  KUBEADM_CONFIG   the desired configuration, at the running version
#          SOON_SECONDS     certificates that expire within this time are renewed
#          NAMES            names and addresses that the API server certificate must contain, separated by spaces
# Effect:  new certificates and kubeconfig files; components that read them only at startup are restarted one at a time

config=/etc/kubernetes/kubeone/kubeadm.yaml
pki=/etc/kubernetes/pki
restart_due=$KUBEONE_STATE/certificates-renewed

read -ra wanted <<<"$NAMES"

holds() { # <certificate> <name or address>
  case $2 in
    *:*) [[ $(openssl x509 -noout -checkip "$2" -in "$1") == *"does match"* ]] ;;
    *) [[ ,$(openssl x509 -noout -ext subjectAltName -in "$1" | tail -n +2 | tr -d ' ' | tr '[:upper:]' '[:lower:]'), == *,@(dns|ipaddress):"${2,,}",* ]] ;;
  esac
}
holds_all() { # <certificate>
  local name
  for name in "${wanted[@]}"; do holds "$1" "$name" || return 1; done
}
served() { openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 >"$work/served" && holds_all "$work/served"; }

# restart <process>: stops it so that the kubelet restarts it. The kernel truncates process names to 15 characters.
restart() {
  local name=${1:0:15} old
  old=$(pgrep -o -x "$name") || return 0
  # shellcheck disable=SC2317 # wait_until calls it
  another() { local now; now=$(pgrep -o -x "$name") && [[ $now != "$old" ]]; }
  kill "$old"
  wait_until 180 "$1 to restart" another || fail "$1 did not restart" "check its logs in /var/log/pods on the host, then retry"
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

if ! holds_all "$pki/apiserver.crt"; then
  # Generate the new pair in another directory, so that a starting API server always finds a complete pair.
  install -m 600 "$pki"/ca.{crt,key} "$work/"
  sed "/^kind: \"\?ClusterConfiguration/a certificatesDir: $work" "$config" >"$work/kubeadm.yaml"
  kubeadm init phase certs apiserver --config "$work/kubeadm.yaml" >/dev/null
  holds_all "$work/apiserver.crt" || fail "kubeadm's new certificate lacks one of: $NAMES" "fix apiEndpoint in the manifest"
  mv "$work/apiserver.key" "$pki/apiserver.key"
  mv "$work/apiserver.crt" "$pki/apiserver.crt"
  changed "names in the API server certificate"
  # The API server reloads the files every minute and needs no restart.
  if own_api; then wait_until 150 "the API server to load its new certificate" served || stop_api_server "$(api_server)"; fi
fi

if any_ends_within "$SOON_SECONDS"; then
  install -d -m 700 "$KUBEONE_STATE"
  touch "$restart_due"
  kubeadm certs renew all --config "$config" >/dev/null
  follow_bundle
  changed "control plane certificates"
fi
if [[ -e $restart_due ]]; then
  # etcd reads its certificates for each connection.
  old=$(api_server)
  if [[ -n $old ]]; then stop_api_server "$old"; fi
  await_api_server "$old" || fail "the API server did not become ready with its new certificates" \
    "check its logs in /var/log/pods on the host, then retry"
  restart kube-controller-manager
  restart kube-scheduler
  rm -f "$restart_due"
fi
