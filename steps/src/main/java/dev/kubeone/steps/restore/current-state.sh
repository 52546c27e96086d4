#!/usr/bin/env bash
# Purpose: describe the objects that a restore replaces.
# Inputs:  REVISION    the revision of the backup
#          RESOURCES   those whose keys are listed, separated by spaces
# Effect:  none; prints NAME=VALUE lines for what etcd has returned

# print_keys <name> <prefix without the last slash> [more JSON fields]
print_keys() {
  local keys range
  range="\"key\":\"$(printf %s/ "$2" | base64)\",\"range_end\":\"$(printf %s0 "$2" | base64)\""
  if keys=$(ask_etcd /v3/kv/range -f -d "{$range,\"keys_only\":true,\"serializable\":true,\"limit\":10000${3:-}}"); then echo "$1=$keys"; fi
}

namespace=$(system_namespace) || exit 0
echo "namespace=$namespace"

# etcd loads all values to filter the keys, so a large database is not queried.
size=$(etcd_status dbSize) || exit 0
if ((size >= 256 * 1048576)); then exit 0; fi
print_keys changes /registry ",\"min_mod_revision\":$((REVISION + 1))"
for resource in $RESOURCES; do print_keys "$resource" "/registry/$resource"; done
