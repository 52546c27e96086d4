#!/usr/bin/env bash
# Purpose: a function that finds the proxy settings of a running service.
# Inputs:  none
# Effect:  none

# proxy_id <unit>: prints the ID from HostProxy.java that its process has, or "outdated" if the process has a proxy that a restart
# would not give it. Prints nothing if the service does not run.
proxy_id() {
  local process variable environment=() id=none configured=''
  process=$(systemctl show -p MainPID --value "$1" 2>/dev/null) || return 0
  { mapfile -d '' environment <"/proc/$process/environ"; } 2>/dev/null || return 0
  for variable in "${environment[@]}"; do
    if [[ $variable == KUBEONE_PROXY_ID=* ]]; then id=${variable#*=}; fi
    if [[ ${variable,,} != http?(s)_proxy=?* ]]; then continue; fi
    configured=${configured:-$(environment_sources "$1")}
    if [[ $configured != *"${variable#*=}"* ]]; then
      echo outdated
      return 0
    fi
  done
  echo "$id"
}

# environment_sources <unit>: prints everything from which systemd takes the unit's variables
environment_sources() {
  local file
  systemctl show-environment
  systemctl show -p Environment --value "$1"
  while read -r file _; do
    if [[ -f $file ]]; then cat "$file"; fi
  done < <(systemctl show -p EnvironmentFiles --value "$1")
}
