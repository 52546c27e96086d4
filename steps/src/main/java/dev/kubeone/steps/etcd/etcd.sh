#!/usr/bin/env bash
# Purpose: functions that query this host's etcd member.
# Inputs:  none
# Effect:  none by itself

# ask_etcd <path> [curl arguments…]: prints the response body regardless of the status. Fails if there is no response.
ask_etcd() { ask_member "https://127.0.0.1:2379$1" "${@:2}"; }

# ask_member <URL> [curl arguments…]: the same for any member.
ask_member() {
  local url=$1
  shift
  curl -sS --noproxy '*' --max-time 5 --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt \
    --key /etc/kubernetes/pki/etcd/healthcheck-client.key "$@" "$url"
}

# ask_status [URL of another member]: prints the status as JSON. It needs no quorum. Fails without a status.
ask_status() { ask_member "${1:-https://127.0.0.1:2379}/v3/maintenance/status" -f -d '{}'; }

# etcd_field <name> <JSON>: prints the first number, version or boolean of that name, or 0, which etcd omits. IDs are decimal.
etcd_field() { if [[ $2 =~ \"$1\":\ *\"?([^\",\}]+) ]]; then echo "${BASH_REMATCH[1]}"; else echo 0; fi; }

# etcd_status <field>: prints a field of the local member's status, such as cluster_id, revision, raftAppliedIndex, leader or
# version. Fails without a status.
etcd_status() {
  local status
  status=$(ask_status '') || return
  etcd_field "$1" "$status"
}

etcd_has_leader() { [[ $(etcd_status leader 2>/dev/null) == [1-9]* ]]; }
