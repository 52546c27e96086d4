#!/usr/bin/env bash
# Purpose: the names of the upkeep timer on a host, and functions that check and remove it.
# Inputs:  none
# Effect:  none by itself

upkeep=control-plane-upkeep
upkeep_units=/etc/systemd/system/$upkeep

# upkeep_health: prints HEALTHY, UNHEALTHY <reason> or UNKNOWN <reason>.
upkeep_health() {
  local state next="check journalctl -u $upkeep on the host, fix the cause, then run systemctl start $upkeep"
  if ! state=$(TZ=UTC timeout 5 systemctl show --property ActiveState,Result,ActiveEnterTimestamp "$upkeep.timer" 2>&1) ||
    ! state+=$'\n'service$(timeout 5 systemctl show --property Result "$upkeep.service" 2>&1); then
    echo "UNKNOWN systemctl did not report its state"
  elif [[ $state != *ActiveState=active* ]]; then
    echo "UNHEALTHY the timer is not active; run kubeone-client apply -m FILE"
  elif [[ $state != *serviceResult=success* ]]; then
    echo "UNHEALTHY its last run failed; $next"
  elif [[ $state =~ ActiveEnterTimestamp=([^$'\n']+) ]] && (($(date +%s) - $(date -d "${BASH_REMATCH[1]}" +%s) > 3 * 3600)) &&
    [[ -z $(find /var/lib/kubeone-snapshots/ -name '*.db' -mtime -2 2>/dev/null) ]]; then
    echo "UNHEALTHY it is overdue, with no snapshot in the last two days; $next"
  else
    echo HEALTHY
  fi
}

remove_upkeep() {
  if [[ -e $upkeep_units.timer ]]; then systemctl disable --quiet --now "$upkeep.timer"; fi
  if [[ -e $upkeep_units.service ]]; then systemctl stop "$upkeep.service"; fi
  systemctl reset-failed "$upkeep.service" 2>/dev/null || true
  remove_file "$upkeep_units.timer" || true
  remove_file "$upkeep_units.service" || true
}
