#!/usr/bin/env bash
# Purpose: collects the name servers that CoreDNS would forward to, and checks that localhost resolves.
# Inputs:  none
# Effect:  none

# The file that kubeadm passes to the kubelet.
file=/etc/resolv.conf
if unit_active systemd-resolved; then file=/run/systemd/resolve/resolv.conf; fi
any=false
while read -r keyword address _ || [[ -n $keyword ]]; do
  if [[ $keyword != nameserver || -z $address ]]; then continue; fi
  any=true
  if [[ $address == 127.* || $address == ::1 ]]; then fact unusableServers "$address" "$file"; fi
done < <(cat "$file" 2>/dev/null || true)
if [[ $any == false ]]; then fact unusableServers "" "$file"; fi

if ! is_node && ! grep -qsE '^[^#]*\slocalhost(\s|#|$)' /etc/hosts; then fact withoutLocalhost /etc/hosts; fi
