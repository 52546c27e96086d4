#!/usr/bin/env bash
# Purpose: collects containerd configuration that kubeone did not write.
# Inputs:  none
# Effect:  none

if ! is_node; then
  if has dockerd; then fact sharedWith Docker; fi
  while read -r path; do fact registryFiles "$path"; done < <(grep -sL '^# Written by kubeone' /etc/containerd/certs.d/*/hosts.toml || true)
fi

file=/etc/containerd/config.toml
if [[ ! -r $file ]]; then exit 0; fi
mapfile -t lines <"$file"
top=true custom=
if [[ ${lines[0]-} == '# Written by kubeone'* ]]; then custom=false; fi
for line in ${lines[@]+"${lines[@]}"}; do
  # The package's default file only disables the CRI plugin.
  if [[ -z $custom && ! $line =~ ^\ *(#.*)?$ && $line != 'disabled_plugins = ["cri"]' && $line != version* ]]; then
    custom=true
    fact customConfig "$file"
  fi
  if [[ $line =~ ^\ *\[ ]]; then top=false; fi
  if [[ $line =~ ^\ *\[.*\.runtimes\.[\"\']?([A-Za-z0-9_-]+)[\"\']?\] && ${BASH_REMATCH[1]} != runc ]]; then
    fact customSettings "the runtime ${BASH_REMATCH[1]}"
  elif [[ $top == true && $line =~ ^root\ *=\ *[\"\']([^\"\']+) && ${BASH_REMATCH[1]} != /var/lib/containerd ]]; then
    fact customSettings "the data directory ${BASH_REMATCH[1]}"
  fi
done
