#!/usr/bin/env bash
# Purpose: how a reset takes packages off a host of this family.
# Inputs:  none
# Effect:  none by itself

# remove_packages <package…>
remove_packages() {
  local package
  local -a installed=()
  if [[ -n $(remembered unheld) ]]; then dnf -q versionlock delete containerd.io >/dev/null 2>&1 || true; fi
  for package in "$@"; do
    if rpm -q "$package" >/dev/null 2>&1; then installed+=("$package"); fi
  done
  if ((${#installed[@]})); then
    dnf -q versionlock delete "${installed[@]}" >/dev/null 2>&1 || true
    dnf -q -y remove "${installed[@]}"
    # What somebody had written into the kubelet's file of flags stays under its name.
    if [[ -e /etc/sysconfig/kubelet.rpmsave ]]; then mv /etc/sysconfig/kubelet.rpmsave /etc/sysconfig/kubelet; fi
    changed "${installed[*]} removed"
  fi
}
