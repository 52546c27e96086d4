#!/usr/bin/env bash
# Purpose: encrypt all Secrets with the key that the API servers now use, and check the result in etcd.
# Inputs:  KEY_SET   trusted or switched
# Effect:  no Secret in etcd needs another key

require_rotation
# etcd returns values in base64, in which only whole groups of three bytes have a fixed form.
# shellcheck disable=SC2154 # of rotation.sh
prefix=$(<"$rotation/$KEY_SET.prefix")
prefix=$(printf '%s' "${prefix:0:${#prefix}/3*3}" | base64 -w 0)
range="{\"key\":\"$(printf /registry/secrets/ | base64)\",\"range_end\":\"$(printf /registry/secrets0 | base64)\"}"

# with_other_key: prints NAMESPACE/NAME of each such Secret
with_other_key() {
  local key
  ask_etcd /v3/kv/range -f --max-time 300 -d "$range" | tr '{' '\n' | cut -c 1-2000 |
    awk -F'"' -v value="\"value\":\"$prefix" '$2 == "key" && !index($0, value) {print $4}' |
    while read -r key; do base64 -d <<<"$key" | cut -d/ -f4-; done
}

left=$(with_other_key)
if [[ -z $left ]]; then exit 0; fi
rewrite_secrets
left=$(with_other_key)
if [[ -n $left ]]; then
  fail "$(wc -l <<<"$left") Secrets are still stored with another key: $(head -5 <<<"$left" | paste -sd ' ')" \
    "check that the API server accepts updates to them, then retry"
fi
