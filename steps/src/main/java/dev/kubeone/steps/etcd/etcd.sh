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
