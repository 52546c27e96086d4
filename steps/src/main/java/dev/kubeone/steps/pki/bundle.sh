#!/usr/bin/env bash
# Purpose: functions for a ca.crt that contains several CAs, as it does during a rotation. Its first CA signs.
# Inputs:  none
# Effect:  none by itself

cluster_ca=/etc/kubernetes/pki/ca.crt

several_cas() { (($(grep -c '^-----BEGIN' "$cluster_ca") > 1)); }

first_ca() { awk '/^-----BEGIN/ {inside = 1} inside {print} /^-----END/ {exit}' "$cluster_ca"; }

# embed_cas: makes every kubeconfig trust all of ca.crt. kubeadm embeds only the first CA.
embed_cas() {
  local file data
  data=$(base64 -w 0 "$cluster_ca")
  for file in /etc/kubernetes/{admin,super-admin,controller-manager,scheduler,kubelet}.conf; do
    if [[ -s $file ]]; then
      write_file "$file" 0600 "$(sed -E "s|^( *certificate-authority-data:).*|\1 $data|" "$file")"$'\n' as-it-is || true
    fi
  done
}

# separate_signing_ca: the controller manager exits if its signing certificate is a bundle, so it gets a file with the first CA.
# With a single CA, kubeadm's flag is restored. The record of the manifest changes in the same way.
separate_signing_ca() {
  local own=/etc/kubernetes/pki/kubeone/signing-ca.crt manifest=/etc/kubernetes/manifests/kube-controller-manager.yaml from to file
  if [[ ! -e $manifest ]]; then return 0; fi
  from=$own to=$cluster_ca
  if several_cas; then
    from=$cluster_ca to=$own
    write_file "$own" 0644 "$(first_ca)"$'\n' as-it-is || true
  fi
  for file in "$KUBEONE_STATE/record/files$manifest" "$manifest"; do
    if grep -qs -- "--cluster-signing-cert-file=$from" "$file"; then
      # The kubelet ignores files whose name starts with a dot.
      cp -p "$file" "${file%/*}/.kubeone-new"
      sed "s|--cluster-signing-cert-file=$from|--cluster-signing-cert-file=$to|" "$file" >"${file%/*}/.kubeone-new"
      mv -f "${file%/*}/.kubeone-new" "$file"
    fi
  done
  if ! several_cas; then rm -f "$own"; fi
}

# follow_bundle: call it after kubeadm has written kubeconfigs or the controller manager's manifest.
follow_bundle() {
  if several_cas; then
    embed_cas
    separate_signing_ca
  fi
}
