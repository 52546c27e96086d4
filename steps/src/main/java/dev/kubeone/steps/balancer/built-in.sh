#!/usr/bin/env bash
# Purpose: functions for the built-in API endpoint on this host. Its units are separate from those of the packages.
# Inputs:  none
# Effect:  none by itself

endpoint_files=/etc/kubeone/endpoint
haproxy_unit=api-endpoint-haproxy
keepalived_unit=api-endpoint-keepalived

# interface_for <address>: prints the interface whose subnet contains the address, or nothing
interface_for() { ip -o -4 route show proto kernel match "$1" | awk '$2 == "dev" {name = $3} END {if (name) print name}'; }

# remove_endpoint: keepalived stops first, which hands the address to another host. The packages stay.
remove_endpoint() {
  local unit
  for unit in "$keepalived_unit" "$haproxy_unit"; do
    if [[ -e /etc/systemd/system/$unit.service ]]; then
      systemctl disable --quiet --now "$unit"
      systemctl reset-failed "$unit" 2>/dev/null || true
      remove_file "/etc/systemd/system/$unit.service"
      systemctl daemon-reload
    fi
  done
  rm -rf "$endpoint_files"
}
