#!/usr/bin/env bash
# Purpose: listen on the ports of a host that is not a node yet, so that other hosts can test connectivity.
# Inputs:  PORTS   separated by spaces; empty to stop listening
# Effect:  starts a transient unit that stops after a minute
set -euo pipefail
unit=kubeone-listen

systemctl stop "$unit" 2>/dev/null || true
if [[ -z $PORTS ]]; then exit 0; fi

# /proc/net/tcp lists ports in hex; state 0A is LISTEN.
listens() { [[ $(awk '$4 == "0A" {n = split($2, a, ":"); printf " %s ", a[n]}' /proc/net/tcp /proc/net/tcp6 2>/dev/null || true) == *" $(printf %04X "$1") "* ]]; }
all_listen() {
  local port
  for port in $PORTS; do listens "$port" || return 1; done
}

# Skip ports that are in use. Other hosts connect to the existing listener.
listen=()
for port in $PORTS; do
  if ! listens "$port"; then listen+=(--listen "$port"); fi
done
if ((${#listen[@]} == 0)); then exit 0; fi
# The child process keeps the sockets open, and the kernel accepts the connections.
systemd-run --quiet --collect --unit="$unit" --property=RuntimeMaxSec=60 \
  systemd-socket-activate "${listen[@]}" sleep 60

deadline=$((SECONDS + 5))
until all_listen; do
  if ((SECONDS >= deadline)) || ! systemctl is-active --quiet "$unit"; then
    echo "systemd-socket-activate cannot listen on ports $PORTS" >&2
    exit 1
  fi
  sleep 0.05
done
