#!/usr/bin/env bash
# Purpose: functions that check whether a node's kubelet is running, and start it.
# Inputs:  ENDS_STATIC_PODS   set if an upgrade has stopped the kubelet and will start it again
# Effect:  none by itself

# kubelet_runs: a crash-looping kubelet is active between crashes and keeps its node Ready, so this also checks whether systemd
# restarted it recently. Such restarts are normal before the host joins. Returns 2 if systemd does not respond.
kubelet_runs() {
  local name value state='' restarts=0 since=0 up
  while IFS='=' read -r name value; do
    case $name in
      ActiveState) state=$value ;;
      NRestarts) restarts=$value ;;
      ActiveEnterTimestampMonotonic) since=$value ;;
    esac
  done < <(systemctl show kubelet -p ActiveState -p NRestarts -p ActiveEnterTimestampMonotonic 2>/dev/null || true)
  read -r up _ </proc/uptime
  if [[ -z $state ]]; then return 2; fi
  if [[ $state != active ]]; then return 1; fi
  ((restarts < 2 || ${up%.*} - since / 1000000 >= 60)) ||
    [[ $(journalctl UNIT=kubelet.service -n 3 -o cat 2>/dev/null || true) != *'Scheduled restart job'* ]]
}

# kubelet_why: prints the last error that the kubelet logged before it exited. Prints nothing if it was stopped cleanly.
kubelet_why() {
  local said
  said=$(journalctl -u kubelet -n 500 -o cat 2>/dev/null |
    awk '/^([EF][0-9][0-9][0-9][0-9] |Error: )/ {last = $0}
      /^kubelet.service: Main process exited/ {why = last; last = ""}
      /^kubelet.service: (Deactivated successfully|Succeeded)/ {why = last = ""}
      END {print why}' || true)
  said=${said#*err=\"}
  said=${said%\"}
  said=${said//\\\"/\"}
  echo "${said:0:400}"
}

kubelet_starts() { systemctl show kubelet -p ActiveState -p NRestarts | sort | paste -sd ' '; }

# kubelet_stays: fails if the kubelet exits again, which can take 15 seconds.
kubelet_stays() {
  local deadline=$((SECONDS + 25)) first why
  first=$(kubelet_starts)
  while ((SECONDS < deadline)); do
    if [[ $first != ActiveState=active* || $(kubelet_starts) != "$first" ]]; then
      why=$(kubelet_why)
      fail --decision "the kubelet keeps exiting${why:+: $why}" "fix the error on the host (journalctl -u kubelet), then retry"
    fi
    sleep 0.5
  done
}

# kubelet_on: enables the kubelet. On a node, also starts it, unless an upgrade has stopped it and will start it again.
kubelet_on() {
  if [[ $(systemctl is-enabled kubelet 2>/dev/null || true) == masked* ]]; then
    systemctl unmask --quiet kubelet
    changed "kubelet unmasked"
  fi
  if ! systemctl is-enabled --quiet kubelet; then
    systemctl enable --quiet kubelet
    changed "kubelet enabled"
  fi
  if [[ -e /etc/kubernetes/kubelet.conf && ! -v ENDS_STATIC_PODS ]] && ! kubelet_runs; then
    systemctl restart kubelet
    kubelet_stays
    changed "kubelet started"
  fi
}
