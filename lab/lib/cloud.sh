#!/usr/bin/env bash
# Purpose: emulate Hetzner Cloud or AWS on this machine, so that real controllers can provision lab hosts as machines.
# Usage:   cloud.sh up [hetzner|aws] | down
#          cloud.sh cluster-api KUBECONFIG   run Cluster API for that cluster against the emulator; see cloud/cluster-api.py
# Inputs:  see settings.sh; HCLOUD_TOKEN: the only accepted token (default lab-token); LAB_PREFIX: the host prefix for
#          new servers
# Effect:  starts a background process (PID in run/hetzner.pid or run/aws.pid in the cache) on the lab network's gateway address.
#          It serves the API, which hosts reach under its public name, and DNS. Pods can reach the API if their hosts use that name
#          server, as the cloud's own servers do. For other hosts, set LAB_DNS. "down" also removes all servers.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

here=$subnet_prefix.1

up() { # CLOUD
  local python=python3 other=aws probe=v1/locations
  case $1 in
    aws) python=$cache/moto/bin/python3 other=hetzner probe=lab ;;
    hetzner) ;;
    *) die "unknown cloud \"$1\". Use hetzner or aws" ;;
  esac
  command -v "$python" >/dev/null || die "$python is missing. To install it, run: lab mirror-cloud"
  if alive "$other"; then die "the $other emulator is running. To stop it, run: lab cloud down"; fi
  "$lab/lib/host-image.sh" cloud
  MOTO_EC2_LOAD_DEFAULT_AMIS=false start_process "$1" "$python" -B "$lab/cloud/$1.py" "$here" "$cloud_port"
  until_true 60 "the cloud (log: $state/$1.log)" curl -sS -o /dev/null "http://$here:$cloud_port/$probe"
  say "name server $here, API http://$here:$cloud_port"
}

case ${1:-} in
  up) up "${2:-hetzner}" ;;
  cluster-api)
    start_process cluster-api python3 "$lab/cloud/cluster-api.py" "$(realpath "$2")" "http://$here:$cloud_port"
    until_true 90 "Cluster API (log: $state/cluster-api.log)" grep -q "^Cluster API runs" "$state/cluster-api.log"
    ;;
  down)
    stop_process cluster-api
    rm -f "$state/cluster-api.log"
    stop_process hetzner
    stop_process aws
    ;;
  *)
    sed -n '3,4p' "$0" >&2
    exit 2
    ;;
esac
