#!/usr/bin/env bash
# Purpose: remove another member from the etcd cluster of this host.
# Inputs:  MEMBER_ID     hexadecimal
#          MEMBER_NAME   for messages
# Effect:  the member is not in the member list, and its alarms are disarmed

id=$(printf '%u' "0x$MEMBER_ID")
remove_member "$id" "$MEMBER_NAME" https://127.0.0.1:2379

# An alarm outlives its member and keeps the cluster read-only.
alarms=$(ask_etcd /v3/maintenance/alarm -f -d '{"action":"GET"}' | tr -d ' ')
if [[ $alarms == *"\"memberID\":\"$id\",\"alarm\":\"CORRUPT\""* ]]; then
  ask_etcd /v3/maintenance/alarm -f -d "{\"action\":\"DEACTIVATE\",\"memberID\":\"$id\",\"alarm\":\"CORRUPT\"}" >/dev/null
  changed "alarm CORRUPT of $MEMBER_NAME disarmed"
fi
