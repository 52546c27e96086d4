#!/usr/bin/env bash
# Purpose: functions that tell whether a node's kubelet runs, and see that it does.
# Inputs:  ENDS_STATIC_PODS   set where an upgrade has stopped the kubelet and starts it itself
# Effect:  none by itself

# kubelet_runs: one that ends again and again is active in between, and keeps its node Ready with every start. What counts is
# whether systemd started it again by itself a moment ago; before its host is a node that is usual. Returns 2 if systemd does not respond.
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

# kubelet_why: the last that the kubelet complained of before it ended; nothing where it has not
kubelet_why() {
  local said
  said=$(journalctl -u kubelet -n 500 -o cat 2>/dev/null |
    awk '/^([EF][0-9][0-9][0-9][0-9] |Error: )/ {last = $0} /Main process exited/ {why = last} END {print why}' || true)
  said=${said#*err=\"}
  said=${said%\"}
  said=${said//\\\"/\"}
  echo "${said:0:400}"
}

kubelet_starts() { systemctl show kubelet -p ActiveState -p NRestarts | sort | paste -sd ' '; }

# kubelet_stays: fails where it ends again. It may take a quarter of a minute to give up.
kubelet_stays() {
  local deadline=$((SECONDS + 25)) first why
  first=$(kubelet_starts)
  while ((SECONDS < deadline)); do
    if [[ $first != ActiveState=active* || $(kubelet_starts) != "$first" ]]; then
      why=$(kubelet_why)
      fail --decision "the kubelet ends again and again${why:+: $why}" "correct on the host what it names (journalctl -u kubelet), then retry"
    fi
    read -rt 0.5 <> <(:) || true
  done
}

# kubelet_on: it starts with the host. On a node it also runs, but where an upgrade has stopped it and starts it itself.
kubelet_on() {
  if [[ $(systemctl is-enabled kubelet 2>/dev/null || true) == masked* ]]; then
    systemctl unmask --quiet kubelet
    changed "kubelet no longer masked"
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
