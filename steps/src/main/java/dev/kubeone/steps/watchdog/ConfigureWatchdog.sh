#!/usr/bin/env bash
# Purpose: run the API watchdog on this host, or remove it.
# Inputs:  WATCHDOG_SCRIPT, WATCHDOG_SERVICE   contents of the files; empty to remove them
# Effect:  the unit is enabled and runs these files. No connection or component is affected.

if [[ -z $WATCHDOG_SERVICE ]]; then
  remove_watchdog
  exit 0
fi

# Stopping it first means that an interrupted attempt cannot leave the previous version running.
# shellcheck disable=SC2154 # of unit.sh
if systemctl is-active --quiet "$watchdog_unit" &&
  ! cmp -s <(cat "$watchdog_script_file" "$watchdog_unit_file") <(printf '%s' "$WATCHDOG_SCRIPT$WATCHDOG_SERVICE"); then
  systemctl stop "$watchdog_unit"
fi
write_file "$watchdog_script_file" 0644 "$WATCHDOG_SCRIPT" as-it-is || true
write_file "$watchdog_unit_file" 0644 "$WATCHDOG_SERVICE" || true
if ! systemctl is-active --quiet "$watchdog_unit"; then systemctl daemon-reload; fi
unit_on "$watchdog_unit"
