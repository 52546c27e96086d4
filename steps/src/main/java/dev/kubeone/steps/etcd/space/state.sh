#!/usr/bin/env bash
# Purpose: report the state of this host's etcd member. Needs neither quorum nor the Kubernetes API.
# Inputs:  none
# Effect:  none; prints name=, free= and quota=, and status=, members= and health= with a line of JSON each.
#          A request without a response prints failed.<key>=<exit code of curl> <reason>.

# query <key> <path> [curl arguments…]
query() {
  local response code=0
  response=$(ask_etcd "${@:2}" 2>&1) || code=$?
  if ((code == 0)); then
    echo "$1=${response//$'\n'/ }"
  else
    echo "failed.$1=$code $(curl_reason "$(grep -m 1 '^curl: ' <<<"$response" || true)")"
  fi
  return "$code"
}

if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then
  echo "name=$(uname -n)"
  echo "absent=true"
  exit 0
fi
echo "name=$(flag_of etcd name "$(uname -n)")"
echo "free=$(timeout 5 df -PB1 "$(flag_of etcd data-dir /var/lib/etcd)" 2>/dev/null | awk 'NR == 2 { print $4 }' || true)"
query status /v3/maintenance/status -d '{}' || exit 0
query members /v3/cluster/member/list -d '{}' || true
# A member that has just lost quorum takes seven seconds to report it.
query health '/health?exclude=NOSPACE' --max-time 9 || true
# The metric is the quota of the running process, whether it comes from a flag, a file or the default.
echo "quota=$(ask_etcd /metrics 2>/dev/null | sed -n 's/^etcd_server_quota_backend_bytes //p' || true)"
