#!/usr/bin/env bash
# Purpose: print the files that a joining control plane shares with the others.
# Inputs:  none
# Effect:  none; prints a base64 tar of the shared keys and certificates, the encryption configuration, an open
#          rotation, etcd's generation, and the user's files that flags name

# A former member may still have outdated files.
if [[ ! -e /etc/kubernetes/kubelet.conf ]]; then exit 1; fi
cd /etc/kubernetes/pki || exit 1
more=()
if [[ -s kubeone/encryption.yaml ]]; then more+=(kubeone/encryption.yaml); fi
if [[ -d kubeone/rotation ]]; then more+=(kubeone/rotation); fi
# The archive is passed as a variable, which Linux limits to 128 KiB. Users copy larger files themselves; see docs/guides/files.md.
room=$((48 * 1024))
while read -r name; do
  size=$(($(stat -Lc %s "$name") + 1024))
  if ((size <= room)); then more+=("$name") room=$((room - size)); fi
done < <(named_user_files; compgen -G 'kubeone/encryption-until-*.yaml' | sort -r || true)
if [[ -s /var/lib/kubeone/etcd-generation ]]; then more+=(-C /var/lib/kubeone etcd-generation); fi
tar -chf - ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key "${more[@]}" | base64 -w0
