#!/usr/bin/env bash
# Purpose: renew the certificates of the control plane on this host before they end, and give its API server's all names.
# Inputs:  KUBEADM_CONFIG   what the cluster should be like, at the version that runs
#          SOON_SECONDS     what ends within this time is renewed
#          NAMES            names and addresses that the API server's certificate must hold, a space between them
# Effect:  new certificates and kubeconfig files; what reads its own only at its start is restarted, one after the other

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

# restart <process>: the kubelet starts it again. The kernel cuts a process's name at 15 characters.
restart() {
  local name=${1:0:15} old
  old=$(pgrep -o -x "$name") || return 0
  # shellcheck disable=SC2317 # wait_until calls it
  another() { local now; now=$(pgrep -o -x "$name") && [[ $now != "$old" ]]; }
  kill "$old"
  wait_until 180 "$1 to restart" another || fail "$1 does not start again" "look at its logs in /var/log/pods on the host, then retry"
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
write_file "$config" 0600 "$KUBEADM_CONFIG" || true

if ! holds_all "$pki/apiserver.crt"; then
  # Made beside the old one: an API server that starts just now must find a whole pair.
  install -m 600 "$pki"/ca.{crt,key} "$work/"
  sed "/^kind: \"\?ClusterConfiguration/a certificatesDir: $work" "$config" >"$work/kubeadm.yaml"
  kubeadm init phase certs apiserver --config "$work/kubeadm.yaml" >/dev/null
  holds_all "$work/apiserver.crt" || fail "kubeadm's new certificate lacks one of: $NAMES" "correct apiEndpoint in the manifest"
  mv "$work/apiserver.key" "$pki/apiserver.key"
  mv "$work/apiserver.crt" "$pki/apiserver.crt"
  changed "names of the API server's certificate"
  # It looks at the files once a minute and needs no restart.
  if own_api; then wait_until 150 "the API server to take its new certificate" served || stop_api_server "$(api_server)"; fi
fi

if any_ends_within "$SOON_SECONDS"; then
  install -d -m 700 "$KUBEONE_STATE"
  touch "$restart_due"
  kubeadm certs renew all --config "$config" >/dev/null
  changed "certificates of the control plane"
fi
if [[ -e $restart_due ]]; then
  # etcd reads its certificates for each connection.
  old=$(api_server)
  if [[ -n $old ]]; then stop_api_server "$old"; fi
  await_api_server "$old" || fail "the API server does not become ready with its new certificates" \
    "look at its logs in /var/log/pods on the host, then retry"
  restart kube-controller-manager
  restart kube-scheduler
  rm -f "$restart_due"
fi
