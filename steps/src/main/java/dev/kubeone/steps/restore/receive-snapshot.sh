#!/usr/bin/env bash
# Purpose: store the etcd snapshot that arrives on standard input.
# Inputs:  WORK            the work directory
#          BYTES, SHA256   the size and digest of the snapshot
# Effect:  WORK/snapshot.db, readable only by root; the work directories of earlier runs are deleted

umask 077
install -d -m 700 "${WORK%/*}" "$WORK"
find "${WORK%/*}" -mindepth 1 -maxdepth 1 ! -path "$WORK" -exec rm -rf {} +
rm -f "$WORK"/snapshot.db*

# require_space <directory> <bytes>: adds room for the write-ahead log, which etcd preallocates
require_space() {
  local free needed=$(($2 / 1048576 + 200))
  free=$(df -Pm "$1" | awk 'NR == 2 {print $4}')
  if ((free < needed)); then
    fail --decision "$1 has $free MiB free, but the restore needs $needed MiB" "free disk space on the host, then retry; nothing was stopped"
  fi
}
require_space "$WORK" $((2 * BYTES))
# PruneKeptData has checked a directory with data, whose space may be freed.
if [[ -d /var/lib/etcd && ! -d /var/lib/etcd/member ]]; then require_space /var/lib/etcd "$BYTES"; fi

part=$WORK/snapshot.db.$$
trap 'rm -f "$part"' EXIT
digest=$(tee "$part" | sha256sum)
if [[ ${digest%% *} != "$SHA256" ]]; then
  fail "the $(stat -c %s "$part") bytes received do not match the backup's $BYTES bytes and digest" "retry; nothing was stopped"
fi
sync "$part"
mv -f "$part" "$WORK/snapshot.db"
