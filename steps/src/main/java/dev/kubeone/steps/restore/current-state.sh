#!/usr/bin/env bash
# Purpose: describe what a restore replaces on this control plane.
# Inputs:  REVISION   the revision of the backup
# Effect:  none; prints NAME=VALUE lines

encryption=$(api_server_file encryption-provider-config)
if [[ -n $encryption ]]; then echo "encryption=$(sha256sum "$encryption" 2>/dev/null | cut -d' ' -f1 | grep . || echo missing)"; fi
if [[ -z $encryption ]] || grep -qs identity "$encryption"; then echo "readsPlain=true"; fi

# Every namespace has a ConfigMap with the CA, so a snapshot of this cluster contains the end of its signature in plain text.
if [[ -z $encryption ]] || ! grep -qsE 'configmaps|\*\.' "$encryption"; then
  echo "ca=$(sed '/^-----END/q' /etc/kubernetes/pki/ca.crt | tail -3 | head -1)"
fi

# etcd loads all values to filter the keys, so a large database is not queried.
size=$(stat -c %s /var/lib/etcd/member/snap/db 2>/dev/null || echo 0)
range="{\"key\":\"$(printf /registry/ | base64)\",\"range_end\":\"$(printf /registry0 | base64)\",\"keys_only\":true,"
range+="\"serializable\":true,\"limit\":10000,\"min_mod_revision\":$((REVISION + 1))}"
if ((size < 256 * 1048576)) && keys=$(ask_etcd /v3/kv/range -f -d "$range"); then echo "changes=$keys"; fi
