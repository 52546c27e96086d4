#!/usr/bin/env bash
# Purpose: defragment this host's etcd member, which serves no requests meanwhile.
# Inputs:  WITHDRAW   true to take this host's API server out of service for that time
# Effect:  the database file has no free pages; an API server that was withdrawn is ready again

# activity.sh tests this lock.
exec 9>/run/kubeone-defragment.lock
flock -w 10 9 || fail "the member is already being defragmented" "retry when that has finished"

if [[ $WITHDRAW == true ]]; then withdraw_api_server; fi
response=$(ask_etcd /v3/maintenance/defragment --max-time 600 -d '{}' 2>&1) || true
if [[ $WITHDRAW == true ]]; then return_api_server; fi
if [[ $response != '{'*'}' || $response == *'"code":'* ]]; then
  fail "etcd did not defragment its database: ${response:0:300}" "check the etcd log under /var/log/pods on the host, then retry"
fi
changed "etcd defragmented"
