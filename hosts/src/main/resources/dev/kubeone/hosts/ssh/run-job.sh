#!/usr/bin/env bash
# Purpose: start a job, or attach to it, or report its recorded result, and stream its output.
# Inputs:  JOB_ID JOB_NAME JOB_SCOPE JOB_FENCE JOB_TIMEOUT as in the Job record,
#          JOB_SCRIPT JOB_ENV JOB_UNIT the contents of the job's files,
#          JOB_ATTEMPT JOB_OFFSET the output that the client has already read (0 0: none),
#          JOB_HAS_SECRETS "true" to request them before the job starts,
#          stdin: the secrets on request, then a heartbeat line every few seconds.
# Effect:  the ledger /var/lib/kubeone and the unit kubeone-$JOB_ID.service. Prints one status
#          line (fenced, stopping, recorded or follow; optionally preceded by secrets), then output,
#          then a line with the attempt's marker. Exits when stdin is closed.
set -euo pipefail
umask 077

ledger=/var/lib/kubeone
job=$ledger/jobs/$JOB_ID
memory=/run/kubeone/$JOB_ID
unit=kubeone-$JOB_ID.service

enter() {
  exec 9>"$ledger/lock"
  if ! flock -w 30 9; then
    echo "timed out after 30 s waiting for another job to unlock the ledger $ledger" >&2
    exit 75
  fi
}

leave() { exec 9>&-; }

now_ms() { echo $(($(date +%s%N) / 1000000)); }

journal() { printf '%s %s %s %s %s\n' "$(now_ms)" "$1" "$JOB_ID" "$attempt" "$2" >>"$ledger/journal"; }

# A fencing token lower than the one recorded for the scope means that the requesting worker was superseded.
check_fence() {
  local seen=0
  if [[ -s $ledger/fences/$JOB_SCOPE ]]; then seen=$(<"$ledger/fences/$JOB_SCOPE"); fi
  if ((JOB_FENCE < seen)); then
    echo "fenced $seen"
    exit 0
  fi
  if ((JOB_FENCE > seen)); then
    echo "$JOB_FENCE" >"$ledger/fences/.new"
    mv "$ledger/fences/.new" "$ledger/fences/$JOB_SCOPE"
  fi
}

unit_is_there() {
  case $(systemctl show --property=ActiveState --value "$unit") in
    inactive | failed) return 1 ;;
  esac
}

# Sets state to new, running, succeeded, failed or cut, and attempt to the latest attempt.
read_state() {
  state=new
  attempt=0
  if [[ ! -s $job/attempt ]]; then return; fi
  attempt=$(<"$job/attempt")
  if [[ -s $job/exit-code ]]; then
    if [[ $(<"$job/exit-code") == 0 ]]; then state=succeeded; else state=failed; fi
  elif [[ -s $job/boot-id && $(<"$job/boot-id") == "$boot" ]] && unit_is_there; then
    state=running
  elif [[ -s $job/exit-code ]]; then
    read_state # the job finished between the two checks
  else
    state='cut'
  fi
}

archive() {
  local old=$job/attempts/$attempt file files=()
  if [[ $state == cut ]]; then journal end cut; fi
  mkdir -p "$old"
  for file in script.sh env output.log boot-id started ended result exit-code waits; do
    if [[ -e $job/$file ]]; then files+=("$job/$file"); fi
  done
  if ((${#files[@]})); then mv "${files[@]}" "$old/"; fi
  rm -rf "$memory" "$job/attempts/$((attempt - 10))"
}

leave_if_stopping() {
  if [[ $(systemctl is-system-running) == stopping ]]; then
    echo stopping
    exit 0
  fi
}

# The unit of a killed attempt can remain briefly.
wait_until_unit_is_gone() {
  local deadline=$((SECONDS + 30))
  while unit_is_there; do
    if ((SECONDS > deadline)); then
      echo "timed out waiting for the unit $unit of the previous attempt to stop" >&2
      exit 75
    fi
    sleep 0.05
  done
  systemctl reset-failed "$unit" 2>/dev/null || true
}

start() {
  if ((attempt > 0)); then
    wait_until_unit_is_gone
    archive
  fi
  attempt=$((attempt + 1))
  mkdir -p "$job"
  echo "$attempt" >"$job/attempt.new"
  mv "$job/attempt.new" "$job/attempt"
  printf '%s' "$JOB_SCRIPT" >"$job/script.sh"
  printf '%s' "$JOB_ENV" >"$job/env"
  printf '%s' "$JOB_UNIT" >"$job/unit.sh"
  cat /proc/sys/kernel/random/uuid >"$job/mark"
  echo "$JOB_NAME" >"$job/name"
  now_ms >"$job/started"
  : >"$job/output.log"
  if [[ -n $secret_env ]]; then
    mkdir -p "$memory"
    printf '%s' "$secret_env" >"$memory/env"
    printf '%s' "$secret_sed" >"$memory/redact.sed"
  fi
  journal start -
  echo "$boot" >"$job/boot-id"
  if ! systemd-run --quiet --collect --unit="$unit" --description="KubeOne $JOB_NAME" \
    --property=RuntimeMaxSec="$JOB_TIMEOUT" --property=TimeoutStopSec=10 --property=TasksMax=infinity \
    --property="ExecStopPost=/bin/bash $job/unit.sh ended $JOB_ID" \
    /bin/bash "$job/unit.sh" run "$JOB_ID" </dev/null; then
    leave_if_stopping
    echo "systemd failed to start the unit $unit" >&2
    exit 75
  fi
}

# A failure of the attempt that the client is following is its result. An earlier failure is retried.
must_start() { [[ $state == new || $state == cut || ($state == failed && $attempt != "$JOB_ATTEMPT") ]]; }

ask_for_secrets() {
  local env_bytes sed_bytes
  echo secrets
  if ! read -r -t 900 env_bytes sed_bytes; then
    echo "the client disconnected before sending the secrets" >&2
    exit 75
  fi
  # The x preserves trailing newlines.
  secret_env=$(head -c "$env_bytes" && echo x)
  secret_env=${secret_env%x}
  secret_sed=$(head -c "$sed_bytes" && echo x)
  secret_sed=${secret_sed%x}
}

# Removes old jobs and the older half of an oversized journal.
forget_old() {
  exec 9>"$ledger/lock"
  flock 9
  find "$ledger/jobs" -mindepth 1 -maxdepth 1 -mtime +14 -exec rm -rf {} +
  if [[ -n $(find "$ledger/journal" -size +4M) ]]; then
    tail -c 2M "$ledger/journal" | sed 1d >"$ledger/journal.new"
    mv "$ledger/journal.new" "$ledger/journal"
  fi
}

secret_env=
secret_sed=
boot=$(</proc/sys/kernel/random/boot_id)
mkdir -p "$ledger/jobs" "$ledger/fences" /run/kubeone
enter
check_fence
read_state
if [[ $state == cut ]]; then leave_if_stopping; fi
if must_start && [[ $JOB_HAS_SECRETS == true ]]; then
  # Release the lock while the client collects its secrets, then check the state again.
  leave
  ask_for_secrets
  enter
  check_fence
  read_state
fi
if must_start; then
  start
  state=running
  forget_old 9>&- >/dev/null 2>&1 </dev/null &
fi
leave
secret_env=
secret_sed=
if [[ $state == succeeded && $attempt != "$JOB_ATTEMPT" ]]; then report; else follow; fi
