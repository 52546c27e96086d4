#!/usr/bin/env bash
# Purpose: collects the state of the built-in API endpoint on a control plane.
# Inputs:  VIRTUAL_IP, VIRTUAL_PORT   empty if this host does not serve the endpoint
# Effect:  none, except that the neighbor cache is refreshed for the address
# shellcheck disable=SC2154 # of built-in.sh

if [[ -z $VIRTUAL_IP ]]; then exit 0; fi

interface=$(interface_for "$VIRTUAL_IP")
if [[ -z $interface ]]; then
  fact otherSubnets "$(ip -o -4 route show proto kernel | awk '{print $1}' | paste -sd ' ')"
  exit 0
fi
if haproxy_confined; then fact confined; fi
if [[ -n $(ip -o -4 address show to "$VIRTUAL_IP") ]]; then fact holds; fi

if grep -qsF " $VIRTUAL_IP/32" "$endpoint_files/keepalived.conf"; then
  fact configured
  for unit in "$haproxy_unit" "$keepalived_unit"; do
    if ! unit_active "$unit" || ! systemctl is-enabled --quiet "$unit"; then fact stoppedUnits "$unit"; fi
  done
  if ! grep -qsxF "interface $interface" "$endpoint_files/interface.conf"; then fact newInterface "$interface"; fi
else
  # A machine that filters all ports still responds to ARP.
  ip neighbor flush to "$VIRTUAL_IP"
  # shellcheck disable=SC2016 # for the other shell
  timeout 2 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$VIRTUAL_IP" "$VIRTUAL_PORT" 2>/dev/null || true
  if [[ $(ip neighbor show to "$VIRTUAL_IP") =~ lladdr\ ([0-9a-f:]+) ]]; then fact respondingMac "${BASH_REMATCH[1]}"; fi
fi

if ! grep -qsE "^ *bind :$VIRTUAL_PORT\$" "$endpoint_files/haproxy.cfg" && [[ -n $(ss -Hltn "sport = :$VIRTUAL_PORT") ]]; then
  fact portInUse
fi
