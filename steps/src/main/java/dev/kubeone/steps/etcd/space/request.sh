#!/usr/bin/env bash
# Purpose: send one request to the JSON gateway of this host's etcd member.
# Inputs:  REQUEST_PATH      such as /v3/kv/compaction
#          REQUEST_BODY      JSON
#          REQUEST_SECONDS   the timeout
# Effect:  that of the request; prints the response, which may be an error

response=$(ask_etcd "$REQUEST_PATH" --max-time "$REQUEST_SECONDS" -d "$REQUEST_BODY" 2>&1) ||
  fail "etcd did not respond: $(curl_reason "$response")" "check the etcd log under /var/log/pods on the host, then retry"
echo "$response"
