#!/usr/bin/env bash
# Purpose: print the files and versions that a backup takes from a control plane.
# Inputs:  FILES  absolute paths, separated by spaces
# Effect:  none; prints "file BASE64 PATH" for each file that exists, and "value NAME TEXT"

print_file() {
  local content
  [[ -s $1 ]] || return 0
  content=$(base64 -w 0 "$1")
  printf 'file %s %s\n' "$content" "$1"
}

manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
if [[ ! -s $manifest ]]; then
  fail "$manifest is missing, so the encryption configuration is unknown" "restore it: kubeone-client apply"
fi
for file in $FILES; do print_file "$file"; done
for flag in admission-control-config-file audit-policy-file audit-webhook-config-file authentication-config \
  authorization-config oidc-ca-file; do
  print_file "$(api_server_file "$flag")"
done
while read -r file; do print_file "/etc/kubernetes/pki/$file"; done < <(named_user_files)

if [[ -s /var/lib/kubeone/files ]]; then
  while read -r file _; do print_file "$file"; done </var/lib/kubeone/files
fi

# Retired keys decrypt older snapshots, and an open rotation must be able to continue on new hosts.
own=/etc/kubernetes/pki/kubeone
for file in "$own"/encryption-until-*.yaml; do print_file "$file"; done
if [[ -s $own/rotation/state ]]; then
  while read -r file; do print_file "$file"; done < <(find $own/rotation -type f)
fi

# A member with a CORRUPT alarm refuses to read, but its snapshot is still worth having.
if namespace=$(system_namespace); then printf 'value namespace %s\n' "$namespace"; fi

encryption=$(api_server_file encryption-provider-config)
if [[ -n $encryption ]]; then
  if [[ ! -s $encryption ]]; then
    fail "the API server's encryption configuration $encryption is missing" "restore it from another control plane"
  fi
  print_file "$encryption"
  printf 'value encryptionConfig %s\n' "$encryption"
fi

if [[ -s /etc/kubernetes/pki/ca.crt ]]; then
  read -r digest _ < <(sed -n '/^-----BEGIN/,/^-----END/p' /etc/kubernetes/pki/ca.crt | sha256sum)
  printf 'value caHash %s\n' "$digest"
fi
sed -nE 's/^ *image: .*:v([0-9]+\.[0-9]+\.[0-9]+).*/value kubernetesVersion \1/p' "$manifest"
version=$(ask_etcd /version)
sed -nE 's/.*"etcdserver":"([^"]*)".*/value etcdVersion \1/p' <<<"$version"
