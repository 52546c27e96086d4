#!/usr/bin/env bash
# Purpose: functions that keep an installation within the approved plan.
# Inputs:  UPDATES   NAME=VERSION words
# Family:  pending_updates, resolve_updates, update_errors
# Effect:  none by itself

# The package lists and downloads of one plan. The host's own lists can change before the installation, and its cache can be cleaned.
downloads=/var/cache/kubeone-updates

has_downloads() { [[ -e $downloads/plan && $(<"$downloads/plan") == "$UPDATES" ]]; }

# select_pending: sets "pending" to the updates that are still missing, and fails if they would bring other packages along.
select_pending() {
  local planned resolved name version
  read -ra planned <<<"$UPDATES"
  mapfile -t pending < <(pending_updates "${planned[@]}")
  if ((${#pending[@]} == 0)); then return 0; fi
  resolved=$(resolve_updates "${pending[@]}") || exit 1
  while read -r name _ version; do
    if [[ -n $name && " $UPDATES " != *" $name=$version "* ]]; then
      fail --decision "the updates now also need $name $version, which is not in the plan" "cancel the run, and run the command again for a new plan"
    fi
  done <<<"$resolved"
}

# has_kernel <NAME=VERSION…>
has_kernel() { [[ " $*" =~ \ (linux-image|kernel-core|kernel\.) ]]; }

# package_manager <what failed> <next action> <command…>: fails with the package manager's own words.
package_manager() {
  local log=${0%/*}/packages.log
  "${@:3}" 2>&1 | stdbuf -oL tr -d '\r' | tee "$log" && return 0
  if grep -q '^kubeone: failed' "$log"; then exit 1; fi
  if grep -qE 'No space left on device|more space' "$log"; then
    fail --decision "$1: $(grep -m1 -E 'No space left on device|more space' "$log")" "free space on the host (df -h /boot /var /usr), then retry"
  fi
  fail --decision "$1: $(update_errors "$log" | cut -c 1-200 | paste -sd ' ')" "$2"
}
