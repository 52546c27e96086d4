#!/usr/bin/env bash
# Purpose: functions that report the state of this host's etcd member for MemberReport.java. They need neither quorum nor the
#          Kubernetes API.
# Inputs:  none
# Effect:  none; they print etcd.<key>=<value> lines

# member_directory: the data directory's path on the host
member_directory() { pod_file etcd data-dir | grep . || echo /var/lib/etcd; }

# report_response <key> <command…>: without a response, prints etcd.failed.<key>=<exit code of curl> <reason> and fails
report_response() {
  local response code=0
  # Warnings, such as those of ctr, must not become part of the response.
  response=$({ "${@:2}" 2>&1 >&3 | sed -n '/^curl: /p'; } 3>&1) || code=$?
  if ((code == 0)); then
    echo "etcd.$1=${response//$'\n'/ }"
  else
    response=$(curl_reason "$(grep -m 1 '^curl: ' <<<"$response" || true)")
    echo "etcd.failed.$1=$code ${response:-curl exited with code $code}"
  fi
  return "$code"
}

# The quota is that of the running process, whether it comes from a flag, a file or the default.
selected_metrics() { ask_etcd /metrics -f | sed -nE '/^etcd_(server_quota_backend_bytes|network_active_peers)/p'; }

# report_raft_snapshot <data directory>: the newest one, which has the membership and no Kubernetes data. A large one has the
# v2 store of etcd 3.5, which does not lose voters. The names sort by term and index.
report_raft_snapshot() {
  local file newest=
  for file in "$1"/member/snap/*.snap; do
    if [[ -s $file ]]; then newest=$file; fi
  done
  if [[ -n $newest ]] && (($(stat -c %s "$newest") < 100000)); then base64 -w 2000 "$newest" | sed 's/^/etcd.snapshot=/'; fi
}

# report_etcd <with-health|without-health>: a member that has just lost quorum takes seven seconds to report its health.
report_etcd() {
  local directory
  if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then
    echo "etcd.name=$(uname -n)"
    if [[ $(flag_of kube-apiserver etcd-servers 127.0.0.1) == *127.0.0.1* ]]; then echo etcd.absent=true; else echo etcd.external=true; fi
    return 0
  fi
  directory=$(member_directory)
  echo "etcd.name=$(flag_of etcd name "$(uname -n)")"
  echo "etcd.free=$(timeout 5 df -PB1 "$directory" 2>/dev/null | awk 'NR == 2 { print $4 }' || true)"
  report_raft_snapshot "$directory"
  report_response status ask_status '' || return 0
  report_response members ask_etcd /v3/cluster/member/list -d '{}' || true
  report_response metrics selected_metrics || true
  if [[ $1 == with-health ]]; then report_response health ask_etcd '/health?exclude=NOSPACE' --max-time 9 || true; fi
}

# report_stored_members <seconds>: the members in the database file; needs etcd/etcd-store.sh
report_stored_members() { stored_members "$(member_directory)/member/snap/db" "$1" | sed 's/^/etcd.stored=/'; }
