#!/usr/bin/env bash
# Purpose: what dnf and rpm tell of a host: packages held at their version, and what is not ours.
# Inputs:  none
# Effect:  none by itself

held_packages() {
  local list=/etc/dnf/plugins/versionlock.list
  if [[ -r $list ]]; then sed -nE 's/^([0-9]+:)?([a-z.-]+)-[0-9].*$/\2/p' "$list"; fi
}

# package_facts: what goes when containerd's package comes. Two repositories of the same address are no conflict to dnf.
package_facts() {
  local package at
  local -a going=()
  if rpm -q containerd.io >/dev/null 2>&1; then return; fi
  for package in docker moby-engine podman-docker podman buildah containerd runc; do
    if rpm -q "$package" >/dev/null 2>&1; then going+=("$package"); fi
  done
  # With each goes what needs it. For "no package requires…" rpm prints a sentence.
  for ((at = 0; at < ${#going[@]}; at++)); do
    fact conflicts "${going[at]}"
    while read -r package; do
      if [[ $package != *' '* && " ${going[*]} " != *" $package "* ]]; then going+=("$package"); fi
    done < <(rpm -q --qf '%{NAME}\n' --whatrequires "${going[at]}" || true)
  done
}

# Cloud images of version 10 lack this package, which contains br_netfilter. Without the version, dnf may pick a newer kernel's.
install_extra_modules() { echo "dnf install kernel-modules-extra-$(uname -r)"; }
