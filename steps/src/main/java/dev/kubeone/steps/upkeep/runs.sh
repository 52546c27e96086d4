#!/usr/bin/env bash
# Purpose: functions with which the upkeep timer gives way to runs.
# Inputs:  none
# Effect:  none by itself

# postpone <why>: the timer tries again in an hour. kubeone-client status reports an upkeep that is postponed for too long.
postpone() {
  echo "kubeone: postponed because $1"
  exit 0
}

# run_is <states>: whether a run has the cluster's lock in one of these states, separated by |. As for another run, a lock
# expires after RunLock.SILENCE, but a job that its run has left on this host still counts.
run_is() {
  local lock=$KUBEONE_STATE/run-lock
  compgen -G '/run/systemd/transient/kubeone-*.service' >/dev/null ||
    { grep -qsE "\"state\":\"($1)\"" "$lock" && [[ -n $(find "$lock" -mmin -3) ]]; }
}
