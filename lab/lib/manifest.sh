#!/usr/bin/env bash
# Purpose: generate a manifest for the running lab hosts.
# Usage:   manifest.sh [CLUSTER_NAME]
# Inputs:  see settings.sh; LAB_PREFIX: selects the hosts (default: hosts without a prefix);
#          LAB_KUBERNETES: version (default 1.34.3); LAB_IPV6=1: dual stack, for hosts that were started with it
# Effect:  prints a KubeOneCluster with pinned host keys, so no key needs to be accepted.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

prefix=${LAB_PREFIX:-}
version=${LAB_KUBERNETES:-1.34.3}

hosts_of() { # ROLE: lines "name address"
  "$lab/lib/hosts.sh" list | awk -v role="$1" -v prefix="$prefix" '$3 == role && $4 == "running" && $5 == prefix {print $1, $2}'
}

host_entries() { # ROLE
  local name address host_key
  while read -r name address; do
    host_key=$(docker exec "$name" cat /etc/ssh/ssh_host_ed25519_key.pub </dev/null | cut -d' ' -f1,2)
    printf '    - publicAddress: %s\n' "$address"
    printf '      hostname: %s\n' "$name"
    if [[ ${LAB_IPV6:-} == 1 ]]; then printf '      ipv6Addresses: ["%s"]\n' "$(ipv6_of "$address")"; fi
    printf '      sshUsername: op\n'
    printf '      sshPrivateKeyFile: %s\n' "$key"
    printf '      sshHostPublicKey: %s\n' "$host_key"
  done < <(hosts_of "$1")
}

family=""
if [[ ${LAB_IPV6:-} == 1 ]]; then family=$'\n  ipFamily: IPv4+IPv6'; fi
endpoint=$(hosts_of load-balancer | awk 'NR == 1 {print $2}')
control_planes=$(host_entries control-plane)
workers=$(host_entries worker)
[[ -n $control_planes ]] || die "no control plane host with the prefix \"$prefix\" is running. To start hosts, run: lab up 3 1"
[[ -n $endpoint ]] || die "no load balancer with the prefix \"$prefix\" is running"

cat <<YAML
apiVersion: kubeone.k8c.io/v1beta2
kind: KubeOneCluster
name: ${1:-${prefix}cluster}
versions:
  kubernetes: ${version#v}
cloudProvider:
  none: {}
apiEndpoint:
  host: $endpoint
  port: 6443
clusterNetwork:$family
  cni:
    flannel: {}
controlPlane:
  hosts:
$control_planes
YAML
if [[ -n $workers ]]; then printf 'staticWorkers:\n  hosts:\n%s\n' "$workers"; fi
