#!/usr/bin/env bash
# Purpose: additional setup for the RHEL family: set SELinux to permissive if the manifest requests it.
# Inputs:  as for any.sh; SELINUX   keep or permissive
# Effect:  SELinux mode changed and recorded for a reset

if [[ ${SELINUX:-keep} == permissive ]]; then
  if command -v getenforce >/dev/null && [[ $(getenforce) == Enforcing ]]; then
    remember selinux 1
    setenforce 0
    changed "SELinux permissive"
  fi
  if [[ -f /etc/selinux/config ]] && grep -q '^SELINUX=enforcing' /etc/selinux/config; then
    sed -i 's/^SELINUX=enforcing/SELINUX=permissive/' /etc/selinux/config
    changed "SELinux permissive after a reboot"
  fi
fi
