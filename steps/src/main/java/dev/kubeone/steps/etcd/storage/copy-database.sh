#!/usr/bin/env bash
# Purpose: a function that copies etcd's database without a connection to etcd. It needs access/api-server-files.sh.
# Inputs:  none
# Effect:  none by itself

# copy_if_unchanged <database> <copy>: every transaction rewrites one of the first two pages.
copy_if_unchanged() { cp --reflink=auto "$1" "$2" && cmp -s -n $((2 * $(getconf PAGESIZE))) "$1" "$2"; }

# copy_database <file>: the member may be running. The copy lacks the entries that are only in its write-ahead log.
copy_database() {
  local database needed free
  database=$(pod_file etcd data-dir)/member/snap/db
  if [[ ! -s $database ]]; then fail --decision "etcd's database $database is missing" "check the manifest and the data directory of etcd on the host"; fi
  needed=$(($(stat -Lc %s "$database") / 1048576 + 100))
  free=$(df -Pm "${1%/*}" | awk 'NR == 2 {print $4}')
  if ((free < needed)); then
    fail --decision "${1%/*} has $free MiB free, but a copy of etcd's database needs $needed MiB" "free disk space on the host, then retry"
  fi
  wait_until 60 "a consistent copy of etcd's database" copy_if_unchanged "$database" "$1" ||
    fail "could not copy $database between two of etcd's writes" "check the disk of the host, then retry"
}
