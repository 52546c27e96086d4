#!/usr/bin/env bash
# Purpose: run the upkeep timer on this host.
# Inputs:  SNAPSHOT_SCRIPT, RENEWAL_SCRIPT, UPKEEP_SERVICE, UPKEEP_TIMER   contents of the files
# Effect:  the timer is enabled and runs these files. No component is affected.
# shellcheck disable=SC2154 # of timer.sh

write_file /etc/kubeone/upkeep-snapshot.sh 0644 "$SNAPSHOT_SCRIPT" as-it-is || true
write_file /etc/kubeone/upkeep-renewal.sh 0644 "$RENEWAL_SCRIPT" as-it-is || true
write_file "$upkeep_units.service" 0644 "$UPKEEP_SERVICE" || true
write_file "$upkeep_units.timer" 0644 "$UPKEEP_TIMER" || true
systemctl daemon-reload
unit_on "$upkeep.timer"
