#!/usr/bin/env bash
# Purpose: functions to restart this host's API server and roll it back.
# Inputs:  none
# Effect:  none by itself

api_manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
api_files=/etc/kubernetes/kubeone
api_keys=/etc/kubernetes/pki/kubeone/encryption.yaml
api_before=$KUBEONE_STATE/api-server-before

# keep_api_server <its manifest>: backs up the working configuration until the new one works. Keeps the backup of an interrupted attempt.
keep_api_server() {
  if [[ -d $api_before ]]; then return; fi
  rm -rf "$api_before.new"
  install -d -m 700 "$api_before.new" "$api_files"
  cp -a "$1" "$api_before.new/manifest.yaml"
  cp -a "$api_files" "$api_before.new/files"
  if [[ -s $api_keys ]]; then cp -a "$api_keys" "$api_before.new/keys"; fi
  mv "$api_before.new" "$api_before"
}
same_manifest() { cmp -s "$api_before/manifest.yaml" "$api_manifest"; }
same_keys() { [[ ! -e $api_before/keys ]] || cmp -s "$api_before/keys" "$api_keys"; }
same_files() { same_keys && diff -rq --exclude kubeadm.yaml "$api_before/files" "$api_files" >/dev/null; }

# put_api_server_back: restores the files and the manifest from the backup.
put_api_server_back() {
  cp -a "$api_before/files/." "$api_files/"
  if ! same_keys; then
    cp -a "$api_keys" "${api_keys%.yaml}-until-$(date +%s).yaml"
    write_file "$api_keys" 0600 "$(<"$api_before/keys")"$'\n' as-it-is || true
  fi
  if same_manifest; then return 0; fi
  cp -a "$api_before/manifest.yaml" /etc/kubernetes/kube-apiserver.kubeone-new
  mv /etc/kubernetes/kube-apiserver.kubeone-new "$api_manifest"
}

# remove_old_files: removes the files of disabled features. Keeps the kubeadm configuration.
remove_old_files() {
  local file
  while read -r file; do
    if [[ " ${api_server_files[*]-} " != *" $file "* ]]; then remove_file "$file"; fi
  done < <(find "$api_files" -type f ! -name kubeadm.yaml ! -name join.yaml)
  find "$api_files" -mindepth 1 -type d -empty -delete
}

# forget_api_server: deletes the backup.
forget_api_server() { rm -rf "$api_before"; }

api_server() { processes_of kube-apiserver | head -1 || true; }
other_api_server() { local now; now=$(api_server) && [[ -n $now && $now != "$1" ]]; }

# await_api_server <pid>: waits until a process other than <pid> is running and ready.
await_api_server() {
  wait_until 120 "the API server to restart" other_api_server "$1" && await_restarted_api 120
}

# restart_api_server: with the files that it reads at its start.
restart_api_server() {
  local old
  old=$(api_server)
  respawn kube-apiserver
  await_api_server "$old" ||
    fail "the API server on this host did not become ready after its restart" "check its logs in /var/log/pods on the host, then retry"
}

# any_ends_within <seconds>: whether a control plane certificate on this host expires within that time. CA certificates are
# excluded because they are not renewed.
any_ends_within() {
  local certificate
  for certificate in /etc/kubernetes/pki/{apiserver*,front-proxy-client,etcd/{server,peer,healthcheck-client}}.crt; do
    if [[ -s $certificate ]] && ! openssl x509 -noout -checkend "$1" -in "$certificate" >/dev/null; then return 0; fi
  done
  for certificate in /etc/kubernetes/{admin,super-admin,controller-manager,scheduler}.conf; do
    certificate=$(sed -n 's/^ *client-certificate-data: //p' "$certificate" 2>/dev/null | base64 -d 2>/dev/null || true)
    if [[ -n $certificate ]] && ! openssl x509 -noout -checkend "$1" <<<"$certificate" >/dev/null; then return 0; fi
  done
  return 1
}
