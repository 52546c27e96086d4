#!/usr/bin/env bash
# Purpose: connect to ports on other hosts and print each failed connection with its error.
# Inputs:  ENDS   one per line: ADDRESS PORT
# Effect:  none
set -euo pipefail
export LC_ALL=C
readonly AT_ONCE=100

# try ADDRESS PORT: the timeout allows for the retransmissions after one and three seconds.
try() {
  local said code=0
  # shellcheck disable=SC2016 # expands in that bash
  said=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>&1) || code=$?
  if ((code == 124)); then said=": no response"; fi
  if ((code != 0)); then echo "$1 $2 ${said##*: }"; fi
}

running=0
while read -r address port; do
  if ((running >= AT_ONCE)); then
    wait -n
    running=$((running - 1))
  fi
  try "$address" "$port" &
  running=$((running + 1))
done <<<"$ENDS"
wait
