#!/usr/bin/env bash
# Purpose: functions of run-job.sh that send a job's output and result to the client.
# Inputs:  JOB_ATTEMPT JOB_OFFSET, see run-job.sh
# Effect:  none
# shellcheck disable=SC2154 # run-job.sh sets job and attempt

print_end() {
  printf '\n\001%s %s %s %s %s\n' "$(<"$job/mark")" "$(<"$job/exit-code")" \
    "$(<"$job/started")" "$(<"$job/ended")" "$(<"$job/result")"
}

# The client stops this loop by closing stdin after it has read all output.
follow() {
  local offset=$JOB_OFFSET status overdue=0
  if ((attempt != JOB_ATTEMPT)); then offset=0; fi
  echo "follow $attempt $offset $(<"$job/mark")"
  tail -f -s 0.05 -c "+$((offset + 1))" "$job/output.log" &
  # shellcheck disable=SC2064
  trap "kill $! 2>/dev/null || true" EXIT
  while true; do
    status=0
    read -r -t 45 _ || status=$?
    if ((status)); then exit 0; fi
    if [[ -s $job/exit-code ]]; then
      # The end marker is missing from the log if the disk was full.
      if ! tail -c 4096 "$job/output.log" | grep -qF "$(<"$job/mark")"; then
        print_end
      elif ((++overdue > 1)); then
        exit 0 # tail has died; the client reconnects and resumes at its offset
      fi
    elif ! unit_is_there && [[ ! -s $job/exit-code ]]; then
      printf '\n\001%s lost 0 0 lost\n' "$(<"$job/mark")"
    fi
  done
}

report() {
  echo "recorded $attempt 0 $(<"$job/mark")"
  tail -n 41 "$job/output.log"
  print_end
}
