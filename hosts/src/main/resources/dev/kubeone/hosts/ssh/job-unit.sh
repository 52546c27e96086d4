#!/usr/bin/env bash
# Purpose: run a job in its systemd unit ("run JOB") and clean up after any kind of exit ("ended JOB").
# Inputs:  JOB's directory in the ledger (script.sh, env, attempt, mark, started) and /run/kubeone/JOB
#          (env, redact.sed), which is removed; SERVICE_RESULT and EXIT_STATUS from systemd.
# Effect:  the job's script runs; output.log, exit-code, ended, result and the ledger's journal are written.
set -euo pipefail
umask 077

what=$1
id=$2
ledger=/var/lib/kubeone
job=$ledger/jobs/$id
memory=/run/kubeone/$id

record() {
  local code=$1 result=$2 ended
  ended=$(($(date +%s%N) / 1000000))
  echo "$ended" >"$job/ended"
  echo "$result" >"$job/result"
  echo "$code" >"$job/exit-code.new"
  printf '%s end %s %s %s\n' "$ended" "$id" "$(<"$job/attempt")" "$code" >>"$ledger/journal"
  # Sync before reporting the result, so that a power failure cannot cause the job to run again.
  sync "$job/exit-code.new" "$ledger/journal"
  mv "$job/exit-code.new" "$job/exit-code"
  sync "$job"
  printf '\001%s %s %s %s %s\n' "$(<"$job/mark")" "$code" "$(<"$job/started")" "$ended" "$result" >>"$job/output.log"
}

# The client also redacts the output. Redacting here keeps secrets out of the log on disk.
redact() {
  local rules=()
  if [[ -s $memory/redact.sed ]]; then rules=(-f "$memory/redact.sed"); fi
  LC_ALL=C exec stdbuf -oL sed -E \
    -e '/-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----/,/-----END [A-Z0-9 ]*PRIVATE KEY-----/s/.*/[redacted]/' \
    -e 's/\b[a-z0-9]{6}\.[a-z0-9]{16}\b/[redacted]/g' \
    -e 's/(certificate[-_ ]?key[^0-9a-f]*)[0-9a-f]{64}/\1[redacted]/Ig' \
    -e 's/^[[:space:]]*[0-9a-f]{64}[[:space:]]*$/[redacted]/' \
    -e 's/(client-key-data: *)[^ ]+/\1[redacted]/g' \
    "${rules[@]}" >>"$job/output.log"
}

# A power failure must not leave a successful job without its files. Other filesystems are left out, because an unreachable
# network mount would block.
flush() {
  local path
  local -A filesystems
  for path in /etc /etc/kubernetes /usr /usr/local /opt /var/lib /var/lib/{containerd,kubelet,etcd} "$ledger"; do
    if [[ -d $path ]]; then filesystems[$(stat -Lc %d "$path")]=$path; fi
  done
  sync -f "${filesystems[@]}"
}

run() {
  local code=0 pipe
  # A restart of the unit has ended this attempt and removed its secrets. The client starts the next one.
  if [[ -s $job/exit-code ]]; then return; fi
  # The redactor keeps file descriptor 5 open until it exits, so reading the other end waits for it.
  coproc REDACTOR {
    exec 5>&1
    redact
  }
  pipe=${REDACTOR[1]}
  exec 6<&"${REDACTOR[0]}" 7>&"$pipe" {pipe}>&-
  (
    umask 022
    export HOME=/root LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin
    set -a
    # shellcheck disable=SC1091
    . "$job/env"
    if [[ -s $memory/env ]]; then
      # shellcheck disable=SC1091
      . "$memory/env"
      rm -f "$memory/env"
    fi
    set +a
    cd /
    exec bash "$job/script.sh" >&7 2>&1 </dev/null 6<&- 7>&-
  ) || code=$?
  exec 7>&-
  # Background processes of the script can keep the pipe open, so use a timeout.
  read -r -t 2 -u 6 _ || true
  rm -rf "$memory"
  if ((code == 0)); then flush 2>>"$job/output.log" || code=$?; fi
  record "$code" exited
}

ended() {
  rm -rf "$memory"
  if [[ -s $job/exit-code ]]; then return; fi
  # Record no result for a job interrupted by a shutdown, so that it runs again.
  if [[ $(systemctl is-system-running) == stopping ]]; then return; fi
  case ${SERVICE_RESULT:-} in
    timeout) record 124 timeout ;;
    oom-kill) record 137 oom-kill ;;
    *) record 143 "killed-${EXIT_STATUS:-unknown}" ;;
  esac
}

case $what in
  run) run ;;
  ended) ended ;;
esac
