#!/usr/bin/env bash
# Purpose: functions that prepare this host's running etcd member for a new version.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2154 # variables of etcd/storage/directory.sh

# Snapshots are named TERM-INDEX.snap. The one that a restore writes has a low index.
has_late_snapshot() {
  local file
  for file in "$etcd_directory"/member/snap/*.snap; do
    if [[ $file =~ -([0-9a-f]{16})\.snap$ ]] && ((16#${BASH_REMATCH[1]} >= 10000)); then return 0; fi
  done
  return 1
}

# Deleting a key that does not exist adds a log entry, but changes no data and no revision. The request is a gRPC frame with
# DeleteRangeRequest{key}. Concurrent requests on one connection share their disk writes. RHEL 8's curl sends them one by one.
extend_log() {
  local together=(--parallel --parallel-max 100)
  if has_late_snapshot; then return 0; fi
  if ! curl "${together[@]}" --version >/dev/null 2>&1; then together=(); fi
  printf '\x00\x00\x00\x00\x15\x0a\x13kubeone-no-such-key' |
    ask_etcd '/etcdserverpb.KV/DeleteRange?[1-1000]' --http2 "${together[@]}" --fail-early \
      -H 'content-type: application/grpc' -H 'te: trailers' --data-binary @-
  has_late_snapshot
}

# extend_log_early: uses the time in which kubeadm waits for its health check Job. From 1.34 on, kubeadm deploys etcd 3.6.
extend_log_early() {
  if [[ $(version_of etcd) != 3.5.* || v$KUBERNETES_VERSION < v1.34 ]]; then return 0; fi
  for _ in {1..10}; do
    if extend_log >/dev/null 2>&1; then return 0; fi
  done
}

# require_late_snapshot: without a snapshot, etcd 3.6 replays the entry that set the cluster version to 3.5, takes it for a
# downgrade, and saves the voters of that time as the current ones. etcd writes a snapshot only after 10,000 entries.
require_late_snapshot() {
  local said
  if has_late_snapshot; then return 0; fi
  echo "adding empty entries to etcd's log until the member writes a snapshot"
  if interval=0.05 wait_until 600 "a snapshot of etcd's log" extend_log; then return 0; fi
  said=$(extend_log 2>&1 >/dev/null | tail -1) || true
  fail "etcd has not written a snapshot of its log, and etcd 3.6 would lose voters without one${said:+: $said}" \
    "run kubeone-client etcd status, and check that --snapshot-count is 10000, then retry"
}

# make_room_for_copy: deletes the copies of earlier upgrades, which a healthy member does not need.
make_room_for_copy() {
  local needed free
  read -r needed free < <(copy_space)
  if ((free < needed)); then
    fail --decision "${etcd_copies%/*} has $free MiB free, but a copy of etcd's data needs $needed MiB" \
      "free disk space on the host, then retry; nothing was stopped"
  fi
  rm -rf "$etcd_copies"*
}
