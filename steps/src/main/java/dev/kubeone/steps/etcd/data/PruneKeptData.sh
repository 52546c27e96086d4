#!/usr/bin/env bash
# Purpose: prune old copies of etcd's data, and check that every copy of this run fits on its filesystem.
# Inputs:  WORK             the directory in which the new data will be prepared
#          KEPT             the directory for the current data
#          SNAPSHOT_BYTES   the size of the snapshot to restore, or 0
#          SURVIVOR         true if the new data is a copy of the current data
# Effect:  see etcd/data/kept.sh; the work directories of earlier runs are deleted

# shellcheck disable=SC2153 # inputs
data=/var/lib/etcd kept=${KEPT%/*} work=${WORK%/*}
log_mib=200 # etcd preallocates its write-ahead log
declare -A needed

# Hard links, which need no space, work only within one mount.
same_mount() { [[ $(findmnt -no TARGET -T "$(realpath "$1")") == "$(findmnt -no TARGET -T "$(realpath "$2")")" ]]; }

# require_space <directory> <MiB>: in addition to what was already required of its filesystem
require_space() {
  local device free
  device=$(stat -Lc %d "$1")
  needed[$device]=$((${needed[$device]:-0} + $2))
  free=$(df -Pm "$1/" | awk 'NR == 2 {print $4}')
  if ((free < ${needed[$device]})); then
    fail --decision "$1 has $free MiB free, but the copies of etcd's data need ${needed[$device]} MiB" \
      "free disk space on the host, then retry; nothing was stopped"
  fi
}

install -d -m 700 "$data" "$kept" "$work"
prune_kept "$kept"
rm -rf "$data/.kubeone-part"
find "$work" -mindepth 1 -maxdepth 1 ! -path "$WORK" -exec rm -rf {} +

current=0 new=0 snapshot=$((SNAPSHOT_BYTES / 1048576))
if [[ -d $data/member ]]; then current=$(du -sm --apparent-size "$data/member/" | cut -f 1); fi
if [[ $SNAPSHOT_BYTES != 0 ]]; then new=$((snapshot + log_mib)); fi
if [[ $SURVIVOR == true ]]; then new=$((current + log_mib)); fi

require_space "$work" $((snapshot + new))
if ! same_mount "$data" "$kept"; then
  require_space "$kept" $((current + current / 10))
  new=$((new - current)) # the current data is deleted before the new data arrives
fi
if ! same_mount "$data" "$work"; then require_space "$data" "$new"; fi
