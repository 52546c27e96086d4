#!/usr/bin/env bash
# Purpose: first part of the timer's snapshot: exits unless one is due, and frees space for it. Continued by etcd/take-snapshot.sh
#          and keep-snapshot.sh.
# Inputs:  none
# Effect:  may delete older snapshots, but never the newest

kept=/var/lib/kubeone-snapshots
NAME=upkeep

# prune <kilobytes to be added>: at most five snapshots use at most 10% of the file system, and leave the 15% free below which
# the kubelet evicts pods. Fails if that much is not free afterwards.
prune() {
  local files size free used
  while true; do
    files=("$kept"/*.db)
    read -r size free < <(df -Pk "$kept" | awk 'NR == 2 {print $2, $4}')
    used=$(du -sk "$kept" | cut -f 1)
    if ((${#files[@]} == 1 || (${#files[@]} <= 5 && (used + $1) * 10 <= size && (free - $1) * 100 >= size * 15))); then break; fi
    remove_file "${files[0]}"
  done
  (((free - $1) * 100 >= size * 15))
}

install -d -m 700 "$kept"
rm -f "$kept/$NAME.part"
if [[ -n $(find "$kept/" -name '*.db' -newermt '23 hours ago' ! -newermt now) ]]; then exit 0; fi
if run_is WORKING; then postpone "a run is changing the cluster"; fi
if ! own_api; then postpone "the API server on this host is not ready"; fi

bytes=$(etcd_status dbSize)
prune $((bytes / 1024)) ||
  fail "a snapshot of $((bytes / 1048576)) MB would leave less than 15% of the disk of $kept free" "free space on that disk"
# shellcheck disable=SC2034 # for keep-snapshot.sh
taken=$(date -u +%Y%m%dT%H%M%SZ)
