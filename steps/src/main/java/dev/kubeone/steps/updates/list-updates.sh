#!/usr/bin/env bash
# Purpose: lists the updates of the operating system's packages.
# Inputs:  SECURITY_ONLY   true or false
# Family:  list_updates
# Effect:  the package lists are refreshed; prints "update NAME INSTALLED VERSION" lines

# These are omitted even if their hold was removed.
kept=(kubelet kubeadm kubectl kubernetes-cni cri-tools containerd.io containerd)

declare -F list_updates >/dev/null || fail "updates are not supported for this operating system" "update the host with its own tools"
updates=$(list_updates "$SECURITY_ONLY" "${kept[@]}" | sort -u -k1,1) || exit 1
while read -r name installed version; do
  if [[ " ${kept[*]} " == *" ${name%:*} "* ]]; then
    fail "an update also needs $name $version, which only an upgrade may change" "hold the package that depends on it"
  fi
  if [[ -n $name ]]; then echo "update $name $installed $version"; fi
done <<<"$updates"
