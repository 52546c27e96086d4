#!/usr/bin/env bash
# Purpose: collect dnf and rpm facts: version-locked packages and unmanaged packages that conflict.
# Inputs:  none
# Effect:  none by itself

held_packages() {
  local list=/etc/dnf/plugins/versionlock.list
  if [[ -r $list ]]; then sed -nE 's/^([0-9]+:)?([a-z.-]+)-[0-9].*$/\2/p' "$list"; fi
}

# package_facts: reports packages that installing containerd would remove. dnf allows two repositories with the same URL.
package_facts() {
  local package at
  local -a going=()
  retired_sources '^(baseurl|mirrorlist|metalink)' 'yum[.]kubernetes[.]io|packages[.]cloud[.]google[.]com/yum/repos/kubernetes-' /etc/yum.repos.d/*.repo
  if rpm -q containerd.io >/dev/null 2>&1; then return; fi
  for package in docker moby-engine podman-docker podman buildah containerd runc; do
    # These need a runtime, which is crun unless runc is installed.
    if [[ $package == @(podman|buildah) ]] && ! rpm -q runc >/dev/null 2>&1; then continue; fi
    if rpm -q "$package" >/dev/null 2>&1; then going+=("$package"); fi
  done
  # Dependent packages are removed too. Skip the "no package requires…" message that rpm prints.
  for ((at = 0; at < ${#going[@]}; at++)); do
    fact conflicts "${going[at]}"
    while read -r package; do
      if [[ $package != *' '* && " ${going[*]} " != *" $package "* ]]; then going+=("$package"); fi
    done < <(rpm -q --qf '%{NAME}\n' --whatrequires "${going[at]}" || true)
  done
}

# Cloud images of version 10 lack this package, which contains br_netfilter. Without the version, dnf may pick a newer kernel's.
install_extra_modules() { echo "dnf install kernel-modules-extra-$(uname -r)"; }

# updated_since <epoch seconds>: prints the packages that were installed later and take effect only after a reboot
updated_since() {
  { rpm -q --qf '%{INSTALLTIME} %{NAME}\n' glibc systemd dbus dbus-broker linux-firmware microcode_ctl 2>/dev/null || true; } |
    awk -v since="$1" 'NF == 2 && $1 > since {print $2}'
}

automatic_reboots() { grep -qsE '^ *reboot *= *when-' /etc/dnf/automatic.conf && echo dnf-automatic; }
