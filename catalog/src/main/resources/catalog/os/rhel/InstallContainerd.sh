#!/usr/bin/env bash
# Purpose: install the desired containerd version and lock the package.
# Inputs:  CONTAINERD_VERSION   a prefix: "2.2"
# Effect:  package containerd.io installed and version-locked

if ! grep -qs containerd.io /etc/dnf/plugins/versionlock.list; then remember unheld containerd.io; fi
installed=$(rpm -q --qf '%{VERSION}' containerd.io 2>/dev/null || true)
if [[ $installed != "$CONTAINERD_VERSION"[.-]* ]]; then
  dnf -q versionlock delete containerd.io >/dev/null 2>&1 || true
  # Remove conflicting packages. A plan with such conflicts runs only if the manifest allows it.
  dnf_install --allowerasing --noautoremove "containerd.io-$CONTAINERD_VERSION.*"
  changed "containerd.io $(rpm -q --qf '%{VERSION}' containerd.io)"
fi
if [[ $(dnf -q versionlock list) != *containerd.io* ]]; then
  dnf -q versionlock add containerd.io
  changed "containerd.io locked"
fi
