#!/usr/bin/env bash
# Purpose: runs a script hook of the manifest once.
# Inputs:  SCRIPT         its text
#          LEFT_SECONDS   its time limit
#          KUBEONE_…      the names that it may use
# Effect:  whatever the hook does; its exit code 75 becomes the failure "not yet: …"

hook=${0%/*}/hook.sh
output=${0%/*}/hook.log
printf '%s\n' "$SCRIPT" >"$hook"
export -n SCRIPT LEFT_SECONDS

code=0
timeout -k 5 "$LEFT_SECONDS" bash -e -o pipefail "$hook" >"$output" 2>&1 || code=$?
# The prefix keeps the hook's output from being read as this job's status.
tail -n 200 "$output" | awk '{print "hook: " $0}'
last=$(awk 'NF {line = $0} END {print substr(line, 1, 300)}' "$output")
rm -f "$output"
next="fix the cause, then retry; or skip the step"
case $code in
  0) changed "${last:-the hook succeeded}" ;;
  75) fail "not yet: ${last:-exit code 75}" "$next" ;;
  124 | 137) fail --decision "the hook timed out${last:+: $last}" "$next" ;;
  *) fail --decision "the hook exited with code $code${last:+: $last}" "$next" ;;
esac
