#!/usr/bin/env bash
# Purpose: renew this host's control plane certificates before they expire, and add missing names to the API server certificate.
# Inputs:  KUBEADM_CONFIG   the desired configuration, at the running version
#          SOON_SECONDS     certificates that expire within this time are renewed
#          NAMES            names and addresses that the API server certificate must contain, separated by spaces
# Effect:  new certificates and kubeconfig files; components that read them only at startup are restarted, the API server first

config=/etc/kubernetes/kubeone/kubeadm.yaml
pki=/etc/kubernetes/pki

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
  if own_api && ! wait_until 150 "the API server to load its new certificate" served; then restart_api_server; fi
fi

renew_certificates "$SOON_SECONDS" --config "$config"
