#!/usr/bin/env bash
# Purpose: collects the state of the upkeep timer.
# Inputs:  none
# Effect:  none
# shellcheck disable=SC2154 # of timer.sh

if [[ ! -e $upkeep_units.timer ]]; then exit 0; fi
if ! systemctl is-active --quiet "$upkeep.timer" || [[ ! -L /etc/systemd/system/timers.target.wants/$upkeep.timer ]]; then fact stopped; fi
