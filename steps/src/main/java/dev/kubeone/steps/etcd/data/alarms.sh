#!/usr/bin/env bash
# Purpose: a function that clears the alarms that restored or recovered data has inherited. They would make etcd read-only.
# Inputs:  none
# Effect:  none by itself

# clear_alarms <function that posts JSON to a path> <quota in bytes>: if a member is still too large when another one has
# disarmed NOSPACE, it raises the alarm again, and disarms it after its own defragmentation.
clear_alarms() {
  local ask=$1 status alarms members id alarm revision size
  status=$("$ask" /v3/maintenance/status '{}')
  revision=$(etcd_field revision "$status")
  size=$(etcd_field dbSize "$status")
  if [[ $status == *NOSPACE* ]] || ((size > $2 * 8 / 10)); then
    # Rejected if this revision is already compacted, but only after that compaction has finished.
    "$ask" /v3/kv/compaction "{\"revision\":\"$revision\",\"physical\":true}" >/dev/null 2>&1 || true
    "$ask" /v3/maintenance/defragment '{}' >/dev/null
    changed "etcd compacted and defragmented"
  fi
  alarms=$("$ask" /v3/maintenance/alarm '{}')
  members=$("$ask" /v3/cluster/member/list '{}')
  while IFS='"' read -r _ _ _ id _ _ _ alarm _; do
    if [[ $alarm == NOSPACE || $members != *"\"$id\""* ]]; then
      "$ask" /v3/maintenance/alarm "{\"action\":\"DEACTIVATE\",\"memberID\":\"$id\",\"alarm\":\"$alarm\"}" >/dev/null
      changed "inherited alarm $alarm disarmed"
    fi
  done < <(grep -oE '"memberID": *"[0-9]+", *"alarm": *"[A-Z]+"' <<<"$alarms" || true)
}
