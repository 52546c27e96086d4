#!/usr/bin/env bash
# Purpose: functions for the built-in API endpoint on this host. Its units are separate from those of the packages.
# Inputs:  none
# Effect:  none by itself

endpoint_files=/etc/kubeone/endpoint
haproxy_unit=api-endpoint-haproxy
keepalived_unit=api-endpoint-keepalived

# interface_for <address>: prints the interface whose subnet contains the address, or nothing
interface_for() { ip -o -4 route show proto kernel match "$1" | awk '$2 == "dev" {name = $3} END {if (name) print name}'; }

# haproxy_confined: whether SELinux keeps haproxy from connecting to the API servers, or would if it were enforcing
haproxy_confined() { command -v getsebool >/dev/null && [[ $(getsebool haproxy_connect_any 2>/dev/null) == *' off' ]]; }

# remove_endpoint: keepalived stops first, which hands the address to another host. The packages stay.
remove_endpoint() {
  local unit name
  for unit in "$keepalived_unit" "$haproxy_unit"; do
    if [[ -e /etc/systemd/system/$unit.service ]]; then
      systemctl disable --quiet --now "$unit"
      systemctl reset-failed "$unit" 2>/dev/null || true
      remove_file "/etc/systemd/system/$unit.service"
      systemctl daemon-reload
    fi
  done
  for name in $(remembered sebool); do
    # The command fails if SELinux has been disabled since.
    if getsebool "$name" >/dev/null 2>&1; then setsebool -P "$name" off; fi
    forget sebool "$name"
    changed "SELinux boolean $name off"
  done
  rm -rf "$endpoint_files"
}
