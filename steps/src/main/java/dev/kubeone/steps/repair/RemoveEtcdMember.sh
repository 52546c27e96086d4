#!/usr/bin/env bash
# Purpose: remove another member from the etcd cluster of this host.
# Inputs:  MEMBER_ID     hexadecimal
#          MEMBER_NAME   for messages
# Effect:  the member is not in the member list, and its alarms are disarmed

id=$(printf '%u' "0x$MEMBER_ID")
response=

# etcd refuses a removal that would leave the connected members without a quorum, and any change for a few seconds after a
# member has connected.
removed() {
  local list
  list=$(ask_etcd /v3/cluster/member/list -f -d '{"linearizable":true}' 2>&1) || { response=$list && return 1; }
  if [[ $list != *"\"$id\""* ]]; then return 0; fi
  response=$(ask_etcd /v3/cluster/member/remove -d "{\"ID\":\"$id\"}" 2>&1) || true
  return 1
}

if ! wait_until 90 "etcd to remove $MEMBER_NAME" removed; then
  fail "etcd did not remove the member $MEMBER_NAME: ${response:0:300}" \
    "check the other members with kubeone-client etcd status, then retry"
fi
if [[ -n $response ]]; then changed "etcd member $MEMBER_NAME removed"; fi

# An alarm outlives its member and keeps the cluster read-only.
alarms=$(ask_etcd /v3/maintenance/alarm -f -d '{"action":"GET"}' | tr -d ' ')
if [[ $alarms == *"\"memberID\":\"$id\",\"alarm\":\"CORRUPT\""* ]]; then
  ask_etcd /v3/maintenance/alarm -f -d "{\"action\":\"DEACTIVATE\",\"memberID\":\"$id\",\"alarm\":\"CORRUPT\"}" >/dev/null
  changed "alarm CORRUPT of $MEMBER_NAME disarmed"
fi
