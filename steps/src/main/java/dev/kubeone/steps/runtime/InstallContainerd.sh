#!/usr/bin/env bash
# Purpose: containerd's configuration, the registries' included.
# Inputs:  CONTAINERD_CONFIG   content of config.toml; empty to leave it alone
#          REGISTRIES          hosts of the registries configured, separated by spaces; "_default" for every other
#          REGISTRY_<n>        content of hosts.toml of the n-th of them; may hold @@SECRET@@ names
# Effect:  files under /etc/containerd, a copy of somebody's own kept for a reset; containerd restarted if config.toml changed,
#          and running at the end

# keep_theirs <path>: a copy for a reset, unless we wrote it
keep_theirs() {
  if [[ ! -s $1 ]] || grep -q '^# Written by kubeone' "$1"; then return 0; fi
  install -d -m 700 "$KUBEONE_STATE/aside${1%/*}"
  cp -p "$1" "$KUBEONE_STATE/aside$1"
  remember file "$1"
}

restart=false
config=/etc/containerd/config.toml
if [[ -n $CONTAINERD_CONFIG ]] && grep -qsvE '^ *(#|$)|^version|^disabled_plugins = \["cri"\]$' "$config"; then keep_theirs "$config"; fi
# Docker keeps the package after a reset, and with it the package's own file.
if [[ -n $CONTAINERD_CONFIG ]] && command -v dockerd >/dev/null; then keep_theirs "$config"; fi
if [[ -n $CONTAINERD_CONFIG ]] && write_file /etc/containerd/config.toml 0600 "$CONTAINERD_CONFIG"; then restart=true; fi

# The registry folder is read at each pull: no restart. What we once wrote and no longer want goes.
n=0
for registry in $REGISTRIES; do
  content=REGISTRY_$n
  keep_theirs "/etc/containerd/certs.d/$registry/hosts.toml"
  write_file "/etc/containerd/certs.d/$registry/hosts.toml" 0600 "${!content}" || true
  n=$((n + 1))
done
for folder in /etc/containerd/certs.d/*/; do
  name=$(basename "$folder")
  if [[ -d $folder && " $REGISTRIES " != *" $name "* ]] && grep -qs '^# Written by kubeone' "$folder/hosts.toml"; then
    rm "$folder/hosts.toml"
    rmdir --ignore-fail-on-non-empty "$folder" # certificates of others may lie there
    changed "registry $name no longer configured"
  fi
done

if [[ $restart == true ]]; then unit_does restart containerd; fi
unit_on containerd
wait_until 30 "containerd's socket" test -S /run/containerd/containerd.sock
