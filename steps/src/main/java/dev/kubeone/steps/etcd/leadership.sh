#!/usr/bin/env bash
# Purpose: a function that moves etcd's leadership away from this host before its member restarts.
# Inputs:  none
# Effect:  none by itself

# json_strings <key>: prints the key's string values in a response of etcd's gateway; for a list, its first element.
json_strings() { grep -oE "\"$1\":\[?\"[^\"]*" | sed 's/.*"//'; }

# newest_peer <own ID>: prints the ID of the responding voting member whose process started last.
newest_peer() {
  local member id started
  ask_etcd /v3/cluster/member/list -f -d '{}' | grep -oE '[{]"ID":[^}]*' | while read -r member; do
    id=$(json_strings ID <<<"$member")
    if [[ $id == "$1" || $member == *'"isLearner":true'* ]]; then continue; fi
    if started=$(ask_member "$(json_strings clientURLs <<<"$member")/metrics" -f | sed -n 's/^process_start_time_seconds //p'); then
      echo "$started $id"
    fi
  done | sort -g | tail -n 1 | cut -d' ' -f2
}

# hand_over_leadership: every change of leader can drop a write that is in flight. A leader that exits picks the peer that it has
# been connected to the longest, which in a rolling restart is the next one to restart. The newest peer restarts last.
# If this fails, etcd still hands over when it exits.
hand_over_leadership() {
  local status own peer response
  status=$(ask_status '' 2>/dev/null) || return 0
  own=$(etcd_field member_id "$status")
  if [[ $(etcd_field leader "$status") != "$own" ]]; then return 0; fi
  if ! peer=$(newest_peer "$own") || [[ -z $peer ]]; then return 0; fi
  if response=$(ask_etcd /v3/maintenance/transfer-leadership -f -d "{\"targetID\":\"$peer\"}" 2>&1); then
    printf 'etcd member %x is now the leader\n' "$peer"
  else
    echo "could not hand over etcd's leadership: $response"
  fi
}
