#!/usr/bin/env bash
# Purpose: the names of the API watchdog on a host, and a function that removes it.
# Inputs:  none
# Effect:  none by itself

watchdog_unit=api-watchdog
watchdog_unit_file=/etc/systemd/system/$watchdog_unit.service
watchdog_script_file=/etc/kubeone/api-watchdog.sh

remove_watchdog() {
  if [[ -e $watchdog_unit_file ]]; then
    systemctl disable --quiet --now "$watchdog_unit"
    remove_file "$watchdog_unit_file"
    systemctl daemon-reload
  fi
  remove_file "$watchdog_script_file" || true
}
