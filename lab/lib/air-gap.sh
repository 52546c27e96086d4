#!/usr/bin/env bash
# Purpose: cut a cluster's hosts off from everything but each other, and a worker from everything but the hosts.
# Usage:   air-gap.sh on GROUP   for the ten addresses from the load balancer's on, and for processes with this group ID
#          air-gap.sh attempts   print the addresses to which TCP connections have been refused since
#          air-gap.sh off
# Inputs:  see settings.sh; LAB_PREFIX and LAB_FIRST as for hosts.sh
# Effect:  adds or removes an iptables chain on this machine, so the gap outlasts a reboot of a host. Requires root.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

first=${LAB_FIRST:-10}
range=$subnet_prefix.$first-$subnet_prefix.$((first + 9))
chain=gap-$(cksum <<<"$network ${LAB_PREFIX:-}" | cut -d' ' -f1)

off() {
  local rule
  if [[ ! -e $state/$chain ]]; then return; fi
  while read -ra rule; do iptables -w -D "${rule[@]:1}"; done < <(iptables -w -S | grep -- "-j $chain\$")
  # The marker outlasts a reboot of this machine, and the chain does not.
  if iptables -w -F "$chain" 2>/dev/null; then iptables -w -X "$chain"; fi
  rm "$state/$chain"
}

refuse() { iptables -w -A "$chain" -p tcp "$@" -m recent --name "$chain" --set --rdest -j REJECT --reject-with tcp-reset; }

on() { # GROUP
  local inside
  off
  touch "$state/$chain"
  iptables -w -N "$chain"
  iptables -w -A "$chain" -m conntrack --ctstate ESTABLISHED,RELATED,INVALID -j RETURN
  iptables -w -A "$chain" -m iprange --dst-range "$range" -j RETURN
  refuse --dport "$http_port"
  refuse --dport "$registry_port"
  # The worker's Temporal server and tunnels, and the subnets of pods and Services, which serve.sh keeps inside the lab.
  for inside in 127.0.0.0/8 "${cluster_subnets[@]}"; do iptables -w -A "$chain" -d "$inside" -j RETURN; done
  # The cluster's DNS servers probe the hosts' name server, which does not exist.
  iptables -w -A "$chain" -p tcp --dport 53 -j DROP
  refuse --syn
  iptables -w -A "$chain" -p udp -j DROP
  iptables -w -I DOCKER-USER -m iprange --src-range "$range" -j "$chain"
  iptables -w -I INPUT -m iprange --src-range "$range" -j "$chain"
  iptables -w -I OUTPUT -m owner --gid-owner "$1" -j "$chain"
}

case ${1:-} in
  on) on "${2:?a group ID}" ;;
  off) off ;;
  attempts) sed 's/^src=//; s/ .*//' "/proc/net/xt_recent/$chain" ;;
  *)
    sed -n '3,5p' "$0" >&2
    exit 2
    ;;
esac
