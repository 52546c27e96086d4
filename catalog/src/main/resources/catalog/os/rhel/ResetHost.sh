#!/usr/bin/env bash
# Purpose: define how a reset removes packages in this OS family.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2154 # of functions.sh

# remove_packages <package…>
remove_packages() {
  local package
  local -a installed=()
  if [[ -n $(remembered unheld) ]]; then dnf -q "${own_sources[@]}" versionlock delete containerd.io >/dev/null 2>&1 || true; fi
  for package in "$@"; do
    if rpm -q "$package" >/dev/null 2>&1; then installed+=("$package"); fi
  done
  if ((${#installed[@]})); then
    dnf -q "${own_sources[@]}" versionlock delete "${installed[@]}" >/dev/null 2>&1 || true
    dnf -q -y remove "${installed[@]}"
    # Restore a user-modified kubelet flags file to its original name.
    if [[ -e /etc/sysconfig/kubelet.rpmsave ]]; then mv /etc/sysconfig/kubelet.rpmsave /etc/sysconfig/kubelet; fi
    changed "${installed[*]} removed"
  fi
}
