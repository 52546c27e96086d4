#!/usr/bin/env bash
# Purpose: listen on ports of a host that is no node yet, so that others can try to connect to them.
# Inputs:  PORTS   separated by spaces; none ends it
# Effect:  a unit that ends by itself after a minute; nothing is left of it
set -euo pipefail
unit=kubeone-listen

systemctl stop "$unit" 2>/dev/null || true
if [[ -z $PORTS ]]; then exit 0; fi

# /proc/net/tcp holds ports in hex; state 0A is LISTEN.
listens() { [[ $(awk '$4 == "0A" {n = split($2, a, ":"); printf " %s ", a[n]}' /proc/net/tcp /proc/net/tcp6 2>/dev/null || true) == *" $(printf %04X "$1") "* ]]; }
all_listen() {
  local port
  for port in $PORTS; do listens "$port" || return 1; done
}

# Where somebody listens already, others connect to him.
listen=()
for port in $PORTS; do
  if ! listens "$port"; then listen+=(--listen "$port"); fi
done
if ((${#listen[@]} == 0)); then exit 0; fi
# The program that it starts holds the ports open; the kernel takes the connections.
systemd-run --quiet --collect --unit="$unit" --property=RuntimeMaxSec=60 \
  systemd-socket-activate "${listen[@]}" sleep 60

deadline=$((SECONDS + 5))
until all_listen; do
  if ((SECONDS >= deadline)) || ! systemctl is-active --quiet "$unit"; then
    echo "systemd-socket-activate cannot listen on ports $PORTS" >&2
    exit 1
  fi
  read -rt 0.05 <> <(:) || true
done
