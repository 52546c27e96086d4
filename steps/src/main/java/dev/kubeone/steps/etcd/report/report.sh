#!/usr/bin/env bash
# Purpose: functions that report the state of this host's etcd member for MemberReport.java. They need neither quorum nor the
#          Kubernetes API.
# Inputs:  none
# Effect:  none; they print etcd.<key>=<value> lines

# member_directory: the data directory's path on the host
member_directory() {
  local directory
  directory=$(pod_file etcd data-dir)
  if [[ -n $directory ]]; then echo "$directory"; else echo /var/lib/etcd; fi
}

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
metric_names='etcd_(server_quota_backend_bytes|network_active_peers)'
selected_metrics() { ask_etcd /metrics -f | sed -nE "/^$metric_names/p"; }

# report_responses: the status, members and metrics. Fails without a status. One connection suffices for a healthy member; if
# that fails, separate requests find out which of them does.
report_responses() {
  local url=https://127.0.0.1:2379 lines
  mapfile -t lines < <(ask_member "$url/metrics" -f --fail-early -d '{}' -w '\n' "$url/v3/maintenance/status" "$url/v3/cluster/member/list" 2>&1 |
    grep -E "^(\{|curl: |$metric_names)")
  if [[ ${lines[0]:-} == 'curl: (28) '* ]]; then
    echo "etcd.failed.status=28 ${lines[0]#*) }"
    return 1
  elif ((${#lines[@]} > 2)) && [[ ${lines[*]} != *'curl: '* ]]; then
    printf 'etcd.status=%s\netcd.members=%s\netcd.metrics=%s\n' "${lines[0]}" "${lines[1]}" "${lines[*]:2}"
  else
    report_response status ask_status '' || return
    report_response members ask_etcd /v3/cluster/member/list -d '{}' || true
    report_response metrics selected_metrics || true
  fi
}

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
  local directory name free=''
  if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then
    echo "etcd.name=$(uname -n)"
    if [[ $(flag_of kube-apiserver etcd-servers 127.0.0.1) == *127.0.0.1* ]]; then echo etcd.absent=true; else echo etcd.external=true; fi
    return 0
  fi
  directory=$(member_directory)
  name=$(pod_flag etcd name)
  echo "etcd.name=${name:-$(uname -n)}"
  { read -r _ && read -r _ _ _ free _; } < <(exec timeout 5 df -PB1 "$directory" 2>/dev/null) || true
  echo "etcd.free=$free"
  report_raft_snapshot "$directory"
  report_responses || return 0
  if [[ $1 == with-health ]]; then report_response health ask_etcd '/health?exclude=NOSPACE' --max-time 9 || true; fi
}

# report_stored_members <seconds>: the members in the database file; needs etcd/etcd-store.sh
report_stored_members() { stored_members "$(member_directory)/member/snap/db" "$1" | sed 's/^/etcd.stored=/'; }
