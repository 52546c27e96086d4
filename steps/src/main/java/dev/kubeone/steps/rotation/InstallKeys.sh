#!/usr/bin/env bash
# Purpose: make this control plane use one set of the rotation's files.
# Inputs:  KEY_SET          old, trusted, switched or new
#          COMPONENTS       those that read the changed files only at startup, separated by spaces
#          KUBEADM_CONFIG   determines the lifetime of certificates
# Effect:  the files are in /etc/kubernetes/pki, certificates are signed by the first CA, and the components are restarted

require_rotation
pki=/etc/kubernetes/pki
restart_due=$KUBEONE_STATE/keys-installed
renewal_due=$KUBEONE_STATE/ca-key-installed
# shellcheck disable=SC2154 # of rotation.sh
files=$rotation/$KEY_SET

while read -r name; do
  if cmp -s "$files/$name" "$pki/$name"; then continue; fi
  touch "$restart_due"
  if [[ $name == *ca.key ]]; then touch "$renewal_due"; fi
  mode=600
  if [[ $name == *.crt ]]; then mode=644; fi
  if [[ -e $pki/$name ]]; then mode=$(stat -c %a "$pki/$name"); fi
  install -m "$mode" "$files/$name" "$pki/$name.kubeone-new"
  sync "$pki/$name.kubeone-new" "$KUBEONE_STATE"
  mv -f "$pki/$name.kubeone-new" "$pki/$name"
  changed "$pki/$name"
done < <(find "$files" -type f -printf '%P\n' | sort)
if [[ ! -e $restart_due ]]; then exit 0; fi

if [[ -e $renewal_due ]]; then
  config=$(mktemp -p /run)
  printf '%s' "$KUBEADM_CONFIG" >"$config"
  kubeadm certs renew all --config "$config" >/dev/null
  rm "$config"
  changed "control plane certificates"
fi
if [[ -e $files/ca.crt ]]; then
  embed_cas
  separate_signing_ca
fi
rm -f "$renewal_due"

read -ra readers <<<"$COMPONENTS"
restart_components "${readers[@]}"
if [[ -e $files/ca.crt ]]; then restart_credential_users; fi
rm -f "$restart_due"
changed "restarted $COMPONENTS"
