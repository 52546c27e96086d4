#!/usr/bin/env bash
# Purpose: describe this host's etcd member, and query the members that it knows.
# Inputs:  WORK   if not empty: the directory in which a member that does not respond is started on a copy of its data
# Effect:  none that lasts; prints the report of etcd/report/report.sh, and more lines of that form

# shellcheck disable=SC2034 # the container of etcd/data/scratch.sh; a restore may be using the usual one
scratch=kubeone-inspect
data=$(member_directory)/member

problem() {
  echo "etcd.problem=etcd does not respond, and $1"
  exit 0
}

remove_copy() {
  remove_scratch
  rm -rf "$WORK"
}

# ask_copy <port and path>: without a quorum, etcd serves only its peer and metrics ports.
ask_copy() { nsenter --net="/proc/$(scratch_pid)/ns/net" curl -fsS --noproxy '*' --max-time 5 "http://127.0.0.1:$1"; }

# logged <message> <field>
logged() {
  local line
  line=$(grep -m 1 -F "\"msg\":\"$1\"" "$WORK/log") && etcd_field "$2" "$line"
}

replayed() {
  local committed
  committed=$(logged 'restarting local member' commit-index) || return
  ask_copy 2381/metrics | awk -v wanted="$committed" '$1 == "etcd_server_proposals_applied_total" && $2 >= wanted { done = 1 } END { exit !done }'
}

replayed_or_exited() { ! kill -0 "$client" || replayed; }

copy_data() {
  local needed free
  install -d -m 700 "$WORK" "$WORK/data" "$WORK/data/member"
  # etcd allocates another log file of 64 MB.
  needed=$(($(du -smL "$data" | cut -f 1) + 200))
  free=$(df -Pm "$WORK" | awk 'NR == 2 { print $4 }')
  if ((free < needed)); then problem "a copy of its data needs $needed MB in ${WORK%/*}, which has $free MB free"; fi
  # The database first: it may be older than the log, but not newer.
  cp -aL "$data/snap" "$data/wal" "$WORK/data/member/" || problem "its data could not be copied to $WORK"
}

# report_copy: the copy has no network, so it neither votes nor receives entries.
report_copy() {
  local client committed stored
  compgen -G "$data/wal/*.wal" >/dev/null || problem "it has no write-ahead log"
  exec 9>/run/kubeone-etcd-inspect.lock
  flock -w 60 9 || problem "another run is inspecting its data"
  trap remove_copy EXIT
  remove_copy
  copy_data
  in_scratch etcd --data-dir /work/data --name "$(flag_of etcd name default)" --quota-backend-bytes $((1 << 36)) \
    --listen-peer-urls http://127.0.0.1:2380 --listen-client-urls http://127.0.0.1:2379 \
    --advertise-client-urls http://127.0.0.1:2379 --listen-metrics-urls http://127.0.0.1:2381 >/dev/null 2>&1 9>&- &
  client=$!
  if ! wait_until 120 "etcd to replay its log" replayed_or_exited || ! replayed; then
    problem "it does not start on a copy of its data: $(scratch_error)"
  fi
  # After a crash, the database can have entries that the log does not mark as committed yet.
  committed=$(logged 'restarting local member' commit-index)
  stored=$(logged 'restore consistentIndex' index) || problem "its copy does not log the index of its database"
  report_response members ask_copy 2380/members || problem "its copy does not list the members"
  echo "etcd.copy.cluster=$(logged 'restarting local member' cluster-id)"
  echo "etcd.copy.member=$(logged 'restarting local member' local-member-id)"
  echo "etcd.copy.index=$((committed > stored ? committed : stored))"
}

report=$(report_etcd without-health)
if [[ -n $WORK && -d $data && $report != *'"members":'* ]]; then report+=$'\n'$(report_copy); fi
echo "$report"
echo "etcd.generation=$(cat "$KUBEONE_STATE/etcd-generation" 2>/dev/null || echo 0)"
echo "etcd.name=$(flag_of etcd name '')"
echo "etcd.peerUrl=$(flag_of etcd initial-advertise-peer-urls '')"

# Members on hosts that are unreachable over SSH may still have quorum.
while read -r url; do
  report_response peer ask_status "$url" &
done < <(grep -oE 'https://[^"]+:2379' <<<"$report" || true)
wait
