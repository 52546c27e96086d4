#!/usr/bin/env bash
# Purpose: collects the name servers that CoreDNS would forward to, checks that localhost resolves, and finds the pods that
#          still depend on the DNS cache.
# Inputs:  RETIRED_CACHE   optional: the address of the DNS cache if the manifest turns it off
# Effect:  none
# shellcheck disable=SC2154 # content is set by load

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

if [[ -n ${RETIRED_CACHE:-} ]]; then
  # A pod keeps the name server that it got at its start. Only running sandboxes have a task.
  while read -r path; do
    id=${path%/*}
    if load "/run/containerd/io.containerd.runtime.v2.task/k8s.io/${id##*/}/config.json"; then
      if [[ $content =~ sandbox-name\":\ *\"([^\"]+)\".*sandbox-namespace\":\ *\"([^\"]+) ]]; then
        fact cacheUsers "${BASH_REMATCH[2]}/${BASH_REMATCH[1]}"
      fi
    fi
  done < <(grep -lsxF "nameserver $RETIRED_CACHE" /var/lib/containerd/io.containerd.grpc.v1.cri/sandboxes/*/resolv.conf || true)
fi

if is_node && load /var/lib/kubelet/config.yaml && [[ $content == *169.254.20.10* ]]; then fact kubeletUsesCache; fi

if ! is_node && ! grep -qsE '^[^#]*\slocalhost(\s|#|$)' /etc/hosts; then fact withoutLocalhost /etc/hosts; fi
