#!/usr/bin/env bash
# Purpose: functions that run collectors in parallel, each in its own process group and with its own time limit.
# Inputs:  none
# Effect:  none. No temporary file is used: the disk may be full or read-only. Collected.java describes the output.
set -euo pipefail

inconclusive=75
names=() titles=() limits=() scripts=() running=() attempts=() deadlines=()

incomplete() { printf '@%s fact=incomplete\t%s\t%s\n' "${names[$1]}" "${titles[$1]}" "${2//$'\t'/ }" >&9; }

# attempt <index>: exits with the code "inconclusive" if the collector fails or is inconclusive
attempt() {
  local collector=${names[$1]} said status
  printf '@%s\n' "$collector" >&9
  set +e
  said=$(
    exec 2>&1
    eval "${scripts[$1]}"
  )
  status=$?
  if ((status == 0)) && [[ $said != *@retry* ]]; then exit 0; fi
  if ((status != 0)); then
    said=${said//$'\n'@retry/}
    said=${said##*$'\n'}
    incomplete "$1" "the script exited with code $status${said:+: ${said:0:300}}"
  fi
  exit "$inconclusive"
}

start() {
  set -m
  attempt "$1" </dev/null >/dev/null 2>&1 &
  set +m
  running[$1]=$! deadlines[$1]=$((SECONDS + limits[$1])) attempts[$1]=$((${attempts[$1]:-0} + 1))
}

stop() { kill -KILL -- "-${running[$1]}" "${running[$1]}" || true; }

# supervise: waits briefly, then handles the collectors that have finished or timed out. A collector runs a second time, unless it
# timed out. One that hangs in the kernel survives SIGKILL and is abandoned.
supervise() {
  local index status program
  # A timed read would need no process, but can hang in Bash 5.1 and leave SIGCHLD blocked in Bash 5.2.
  sleep 0.02
  for index in "${!running[@]}"; do
    if ! kill -0 "${running[index]}"; then
      wait "${running[index]}" && status=0 || status=$?
      unset 'running[index]'
      if ((status != 0 && attempts[index] == 1)); then
        start "$index"
      elif ((status != 0 && status != inconclusive)); then
        incomplete "$index" "the script exited with code $status"
      fi
    elif ((SECONDS > deadlines[index])); then
      program=$(timeout 2 pgrep -ln -g "${running[index]}") || true
      stop "$index"
      unset 'running[index]'
      incomplete "$index" "timed out after ${limits[index]} s${program:+ in ${program#* }}"
    fi
  done 2>/dev/null
}

# saturated: whether earlier collectors use all processors. Otherwise the collectors of a slow host would use up each other's time
# limits. Collectors that hang use no processor, and after two minutes nothing is delayed.
saturated() {
  local runnable
  ((SECONDS < 120 && ${#running[@]} > 2 * processors)) && [[ -r /proc/loadavg ]] &&
    IFS=' /' read -r _ _ _ runnable _ </proc/loadavg && ((runnable > processors))
}

# collect <check> <title> <seconds> <script>: registers a collector
collect() { names+=("$1") titles+=("$2") limits+=("$3") scripts+=("$4"); }

# run_collectors: sed stops at the marker, because an abandoned process keeps the pipe open.
run_collectors() {
  processors=$(getconf _NPROCESSORS_ONLN)
  now=$(date +%s%N)
  echo "clock.ms=$((now / 1000000))"
  {
    exec 9>&1
    trap 'for index in "${!running[@]}"; do stop "$index"; done; echo @' EXIT
    for next in "${!names[@]}"; do
      while saturated; do supervise; done
      start "$next"
    done
    while ((${#running[@]})); do supervise; done
  } | sed '/^@$/q'
}
