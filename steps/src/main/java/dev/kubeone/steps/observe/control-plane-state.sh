#!/usr/bin/env bash
# Purpose: check whether this control plane can be changed safely: its etcd member, and deprecated APIs in use.
# Inputs:  none
# Effect:  none; prints health=, members=, status=, alarms= with a line of JSON each, and stored= and deprecated= lines.
#          A probe that fails prints unknown.<PROBE>=<reason>, or refused= if nothing listens on etcd's port.

# query <key> <path> [curl arguments…]: prints etcd's response and keeps it in "response"
query() {
  local code=0
  response=$(ask_etcd "${@:2}" 2>&1) || code=$?
  response=${response//$'\n'/ }
  case $code in
    0) echo "$1=$response" ;;
    7) echo "refused=${response#curl: (*) }" ;;
    *) echo "unknown.MEMBER=${response#curl: (*) }" ;;
  esac
  return "$code"
}

if query health /health && query members /v3/cluster/member/list -d '{}' &&
  query alarms /v3/maintenance/alarm -d '{"action":"GET"}' && query status /v3/maintenance/status -d '{}' &&
  [[ $response == *'"version":"3.5.'* ]]; then
  if members=$(stored_members); then
    echo "stored=${members//$'\n'/$'\n'stored=}"
  else
    echo "unknown.DATABASE=no two consistent reads of etcd's database file within 10 s"
  fi
fi

# Query the local API server, because a load balancer could choose any backend.
if metrics=$(timeout 15 kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:6443 --tls-server-name kubernetes \
  --request-timeout 10s get --raw /metrics 2>&1 | sed -n 's/^apiserver_requested_deprecated_apis{/deprecated=/p; t; $p'); then
  echo "$metrics"
else
  metrics=${metrics##*$'\n'}
  echo "unknown.API_METRICS=${metrics:-kubectl timed out}"
fi
