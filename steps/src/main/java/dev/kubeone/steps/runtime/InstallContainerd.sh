#!/usr/bin/env bash
# Purpose: configure containerd, including its registries.
# Inputs:  CONTAINERD_CONFIG   content of config.toml; empty to leave it unchanged; may contain @@SECRET@@ placeholders
#          REGISTRIES          hosts of the configured registries, separated by spaces; "_default" for all others
#          REGISTRY_<n>        content of hosts.toml for the n-th registry; may contain @@SECRET@@ placeholders
#          UNPACKAGED          optional: files of another containerd or runc to move aside, separated by spaces
# Effect:  writes files under /etc/containerd and backs up user-managed ones for a reset. containerd is running, and is
#          restarted if config.toml or its binary changed.

# keep_theirs <path>: backs up a user-managed file for a reset
keep_theirs() {
  if [[ ! -s $1 ]] || grep -q '^# Written by kubeone' "$1"; then return 0; fi
  install -d -m 700 "$KUBEONE_STATE/aside${1%/*}"
  cp -p "$1" "$KUBEONE_STATE/aside$1"
  remember file "$1"
}

# The marker outlasts an attempt that fails before the restart.
restart=$KUBEONE_STATE/restart-containerd
config=/etc/containerd/config.toml
if [[ -n $CONTAINERD_CONFIG ]] && grep -qsvE '^ *(#|$)|^version|^disabled_plugins = \["cri"\]$' "$config"; then keep_theirs "$config"; fi
# If Docker is installed, a reset keeps the package, so its default file must be restored too.
if [[ -n $CONTAINERD_CONFIG ]] && command -v dockerd >/dev/null; then keep_theirs "$config"; fi
if [[ -n $CONTAINERD_CONFIG ]] && write_file /etc/containerd/config.toml 0600 "$CONTAINERD_CONFIG"; then touch "$restart"; fi

# containerd reads the registry directory on each pull, so no restart is needed. Obsolete managed files are removed.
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
    rmdir --ignore-fail-on-non-empty "$folder" # it may contain user-managed certificates
    changed "registry $name no longer configured"
  fi
done

# The package is installed by now. An interrupted run can leave the old containerd running from where it was moved.
if [[ -n ${UNPACKAGED:-} ]]; then
  touch "$restart"
  for path in $UNPACKAGED; do
    if [[ $path != "$KUBEONE_STATE"/* ]]; then move_aside "$path"; fi
  done
  # containerd abandons a running container if the binary that started its shim is gone, and the kubelet starts a second one.
  for path in /run/containerd/io.containerd.runtime.v2.task/*/*/shim-binary-path; do
    if shim=$(cat "$path" 2>/dev/null) && [[ $shim == /* && ! -e $shim ]]; then printf '%s' "/usr/bin/${shim##*/}" >"$path"; fi
  done
  systemctl daemon-reload
  systemctl reenable --quiet containerd
fi

if [[ -e $restart ]] || containerd_replaced; then
  unit_does restart containerd
  rm -f "$restart"
fi
unit_on containerd
wait_until 30 "containerd's socket" test -S /run/containerd/containerd.sock
