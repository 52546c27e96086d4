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

# new_connections <-I|-D> <port>: clients repeat a dropped SYN, and then reach the next holder of the address.
new_connections() { iptables -w 5 "$1" INPUT -p tcp --syn --dport "$2" -j DROP; }

# hand_over_address <port>: open connections cannot move with the address, so requests in flight get two seconds to finish.
# Waiting for all connections to close is not possible, because watches stay open.
hand_over_address() {
  local held=false
  if ! systemctl is-active --quiet "$keepalived_unit"; then return 0; fi
  if command -v iptables >/dev/null && new_connections -I "$1"; then
    held=true
    sleep 2
  fi
  endpoint_stopped=true
  systemctl stop "$keepalived_unit" || echo "could not stop $keepalived_unit; the host keeps the address until that unit stops"
  if [[ $held == true ]]; then new_connections -D "$1"; fi
}

# return_to_service: for a control plane that cannot leave after all
return_to_service() {
  systemctl start kubelet
  if [[ ${endpoint_stopped:-} == true ]]; then systemctl start "$keepalived_unit"; fi
}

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
