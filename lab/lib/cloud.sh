#!/usr/bin/env bash
# Purpose: emulate Hetzner Cloud on this machine, so that real controllers can provision lab hosts as machines.
# Usage:   cloud.sh up | down
#          cloud.sh cluster-api KUBECONFIG   run Cluster API for that cluster against the emulator; see cloud/cluster-api.py
# Inputs:  see settings.sh; HCLOUD_TOKEN: the only accepted token (default lab-token); LAB_PREFIX: the host prefix for
#          new servers
# Effect:  starts a background process (PID in run/hetzner.pid in the cache) on the lab network's gateway address. It serves
#          the API, which hosts reach as https://api.hetzner.cloud, and DNS. Pods can reach the API if their hosts use that
#          name server: set LAB_DNS, or edit /etc/resolv.conf before the install. "down" also removes all servers.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

here=$subnet_prefix.1

up() {
  "$lab/lib/host-image.sh" cloud
  start_process hetzner python3 "$lab/cloud/hetzner.py" "$here" "$cloud_port"
  until_true 20 "the cloud (log: $state/hetzner.log)" curl -sS -o /dev/null "http://$here:$cloud_port/v1/locations"
  say "name server $here, API https://api.hetzner.cloud in lab hosts"
}

case ${1:-} in
  up) up ;;
  cluster-api)
    start_process cluster-api python3 "$lab/cloud/cluster-api.py" "$(realpath "$2")" "http://$here:$cloud_port"
    until_true 90 "Cluster API (log: $state/cluster-api.log)" grep -q "^Cluster API runs" "$state/cluster-api.log"
    ;;
  down)
    stop_process cluster-api
    rm -f "$state/cluster-api.log"
    stop_process hetzner
    ;;
  *)
    sed -n '3,4p' "$0" >&2
    exit 2
    ;;
esac
