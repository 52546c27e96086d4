#!/usr/bin/env bash
# Purpose: install the desired containerd version and lock the package.
# Inputs:  CONTAINERD_VERSION   a line such as "2.3", or an exact version
# Effect:  package containerd.io installed and version-locked
# shellcheck disable=SC2154 # of functions.sh

if ! grep -qs containerd.io /etc/dnf/plugins/versionlock.list; then remember unheld containerd.io; fi
installed=$(rpm -q --qf '%{VERSION}-%{RELEASE}' containerd.io 2>/dev/null || true)
pattern=$(package_pattern "$CONTAINERD_VERSION")
# shellcheck disable=SC2053 # a pattern
if [[ $installed != $pattern ]]; then
  dnf -q "${own_sources[@]}" versionlock delete containerd.io >/dev/null 2>&1 || true
  # Remove conflicting packages. A plan with such conflicts runs only if the manifest allows it.
  dnf_install --allowerasing --noautoremove "containerd.io-$pattern"
  changed "containerd.io $(rpm -q --qf '%{VERSION}' containerd.io)"
fi
if [[ $(dnf -q "${own_sources[@]}" versionlock list) != *containerd.io* ]]; then
  dnf -q "${own_sources[@]}" versionlock add containerd.io
  changed "containerd.io locked"
fi
