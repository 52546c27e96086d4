#!/usr/bin/env bash
# Purpose: functions that find out whether this host needs a reboot.
# Inputs:  none
# Family:  updated_since   optional: prints the packages that were installed after a time and need a reboot
# Effect:  none by itself

# boot_time: prints when process 1 started. A host that is a container is younger than its kernel. A tick is 10 ms.
boot_time() { awk '$1 == "btime" {kernel = $2} NR != FNR {sub(/.*\) /, ""); printf "%.0f\n", kernel + int($20 / 100)}' /proc/stat /proc/1/stat; }

# new_kernels: prints the versions of the kernels that were installed after the boot. A package keeps its files' modification times.
new_kernels() {
  if [[ -d /boot ]]; then find /boot/ -maxdepth 1 -name 'vmlinuz-*' -newerct "@$(boot_time)" -printf '%f\n' | sed 's/^vmlinuz-//'; fi
}

# reboot_reasons: prints one line for each reason, or nothing
reboot_reasons() {
  local name
  if [[ -e /run/reboot-required ]]; then echo "/run/reboot-required exists"; fi
  for name in $(new_kernels); do echo "kernel $name was installed"; done
  if declare -F updated_since >/dev/null; then
    for name in $(updated_since "$(boot_time)"); do echo "$name was updated"; done
  fi
}
