#!/usr/bin/env bash
# Purpose: a function that finds the services that enable swap.
# Inputs:  none
# Effect:  none

# swap_services: enabled services that set up swap at boot. Listing all units instead costs systemd half a second of CPU time.
swap_services() {
  find /etc/systemd/system/*.{wants,requires}/ -name '*.service' -printf '%f\n' 2>/dev/null |
    grep -E '(^|[-_])((mk|z)?swap|zram)' | grep -vE 'off|disable|no-swap' | sort -u || true
}
