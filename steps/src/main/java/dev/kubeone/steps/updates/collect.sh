#!/usr/bin/env bash
# Purpose: collects whether the host needs a reboot, and what else reboots it.
# Inputs:  none
# Family:  automatic_reboots   optional: prints the program that reboots the host by itself, or fails
# Effect:  none

reasons=$(reboot_reasons)
while read -r reason; do
  if [[ -n $reason ]]; then fact rebootRequired "$reason"; fi
done <<<"$reasons"

for directory in /var/log/pods/*_*kured-*; do
  if [[ -d $directory ]]; then fact rebootedBy kured; fi
done
if declare -F automatic_reboots >/dev/null && program=$(automatic_reboots); then fact rebootedBy "$program"; fi
