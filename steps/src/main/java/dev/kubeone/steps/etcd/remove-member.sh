#!/usr/bin/env bash
# Purpose: a function that removes a member from etcd.
# Inputs:  none
# Effect:  none by itself

# remove_member <decimal ID> <name> <client URL of another member>: fails the job unless the member is gone afterwards.
remove_member() {
  local id=$1 name=$2 through=$3 response=
  # etcd refuses a removal that would leave the connected members without a quorum, and any change for a few seconds after a
  # member has connected.
  # shellcheck disable=SC2317 # called by wait_until
  removed() {
    local list
    list=$(ask_member "$through/v3/cluster/member/list" -f -d '{"linearizable":true}' 2>&1) || { response=$list && return 1; }
    if [[ $list != *"\"$id\""* ]]; then return 0; fi
    response=$(ask_member "$through/v3/cluster/member/remove" -d "{\"ID\":\"$id\"}" 2>&1) || true
    return 1
  }
  if ! wait_until 90 "etcd to remove $name" removed; then
    fail "etcd did not remove the member $name: ${response:0:300}" \
      "check the other members with kubeone-client etcd status, then retry"
  fi
  if [[ -n $response ]]; then changed "etcd member $name removed"; fi
}
