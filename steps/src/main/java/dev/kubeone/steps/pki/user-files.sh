#!/usr/bin/env bash
# Purpose: functions for the files in /etc/kubernetes/pki that a join does not create, such as an authentication configuration.
# Inputs:  none
# Effect:  none by itself

# is_user_file <path relative to the directory>: includes retired encryption keys, which older snapshots need
is_user_file() {
  local generated='ca|sa|apiserver|apiserver-(etcd|kubelet)-client|front-proxy-(ca|client)|etcd/(ca|server|peer|healthcheck-client)'
  [[ ! $1 =~ ^(($generated)\.(crt|key|pub)|kubeone/(encryption\.yaml|signing-ca\.crt|rotation.*)|etcd-generation)$ ]]
}

# keep_user_files: copies them before kubeadm empties the directory. The copies of an interrupted attempt remain.
keep_user_files() {
  local name
  if [[ ! -d /etc/kubernetes/pki ]]; then return 0; fi
  install -d -m 700 "$KUBEONE_STATE/others/pki"
  while IFS= read -rd '' name; do
    if is_user_file "$name"; then (cd /etc/kubernetes/pki && cp -a --parents -- "$name" "$KUBEONE_STATE/others/pki/"); fi
  done < <(find /etc/kubernetes/pki/ ! -type d -printf '%P\0')
  sync -f "$KUBEONE_STATE"
}

# return_user_files: also returns the static pods that keep_static_pods has put next to them
return_user_files() {
  local name
  for name in manifests pki; do
    if [[ ! -d $KUBEONE_STATE/others/$name ]]; then continue; fi
    mkdir -p "/etc/kubernetes/$name"
    find "$KUBEONE_STATE/others/$name" -mindepth 1 -maxdepth 1 -exec cp -a -t "/etc/kubernetes/$name/" {} +
    sync -f /etc/kubernetes
    rm -rf "${KUBEONE_STATE:?}/others/$name"
  done
}

# named_user_files: prints those that the control plane's flags name, directly or through another such file
named_user_files() {
  local name next queue=(/etc/kubernetes/manifests/kube-{apiserver,controller-manager,scheduler}.yaml)
  for ((next = 0; next < ${#queue[@]}; next++)); do
    while read -r name; do
      if [[ -f $name && $name != */../* && " ${queue[*]} " != *" $name "* ]] && is_user_file "${name#/etc/kubernetes/pki/}"; then
        queue+=("$name")
        echo "${name#/etc/kubernetes/pki/}"
      fi
    done < <(grep -soE "/etc/kubernetes/pki/[^[:space:]\"',:}]+" "${queue[next]}" || true)
  done
}

# unpack_pki <base64 of a tar archive>: a user's file that this host already has is kept, because it may differ by host.
unpack_pki() {
  local name kept=()
  install -d -m 755 /etc/kubernetes/pki
  while read -r name; do
    if [[ -e /etc/kubernetes/pki/$name ]] && is_user_file "$name"; then kept+=("--exclude=$name"); fi
  done < <(base64 -d <<<"$1" | tar -tf -)
  base64 -d <<<"$1" | tar -C /etc/kubernetes/pki --anchored --no-wildcards "${kept[@]}" -xf -
}
