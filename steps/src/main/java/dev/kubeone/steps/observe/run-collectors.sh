#!/usr/bin/env bash
# Purpose: functions that run collectors in parallel, each in its own shell and with its own time limit.
# Inputs:  none
# Effect:  none. No temporary file is used: the disk may be full or read-only.
set -euo pipefail

# attempt <seconds> <script>: sets lines, status (empty on a timeout), error and again.
# Reading stops at the deadline, because a process that hangs in the kernel survives SIGKILL and keeps the pipe open.
attempt() {
  local deadline=$((SECONDS + $1 + 2)) line
  lines=() status='' error='' again=false
  while ((SECONDS < deadline)) && IFS= read -rt $((deadline - SECONDS)) line; do
    case $line in
      @retry) again=true ;;
      @exit=124 | @exit=137) break ;;
      @exit=*) status=${line#*=} && break ;;
      @*) lines+=("${line#@}") ;;
      ?*) error=$line ;;
    esac
  done < <(
    exec 2>&1
    # bash -s would read the pipe one byte at a time.
    # shellcheck disable=SC2016 # expands in the collector's shell
    printf '{\n%s\n} </dev/null' "$2" | timeout -k 1 "$1" bash -c 'eval "$(cat)"' && code=0 || code=$?
    printf '\n@exit=%s\n' "$code"
  )
}

# collect <check> <title> <seconds> <script>: a collector that fails or is inconclusive runs once more, unless it timed out
collect() {
  local line lines status error again reason="timed out after $3 s"
  attempt "$3" "$4"
  if [[ -n $status && ($status != 0 || $again == true) ]]; then attempt "$3" "$4"; fi
  if [[ -n $status ]]; then reason="the script exited with code $status${error:+: ${error:0:300}}"; fi
  if [[ $status != 0 ]]; then lines+=("fact=incomplete"$'\t'"$2"$'\t'"${reason//$'\t'/ }"); fi
  # One write for each line, so that the lines of collectors do not mix.
  for line in ${lines[@]+"${lines[@]}"}; do printf '%s\n' "${line/#fact=/check.$1=}"; done
}

# await_processor: delays the next collector while earlier ones saturate the processors, for two minutes in total. Otherwise
# the collectors of a slow host would use up each other's time limits. Collectors that hang use no processor and delay nothing.
await_processor() {
  local pid runnable active
  while ((SECONDS < 120)) && [[ -r /proc/loadavg ]]; do
    active=0
    for pid in ${started[@]+"${started[@]}"}; do
      if kill -0 "$pid" 2>/dev/null; then active=$((active + 1)); fi
    done
    IFS=' /' read -r _ _ _ runnable _ </proc/loadavg
    if ((active <= 2 * processors || runnable <= processors)); then return; fi
    if [[ -z ${never:-} ]]; then exec {never}<> <(:); fi
    read -rt 0.02 -u "$never" || true
  done
}

started=()
processors=$(getconf _NPROCESSORS_ONLN)
echo "clock.ms=$(($(date +%s%N) / 1000000))"
