#!/usr/bin/env bash
# Purpose: collects the state of the API watchdog.
# Inputs:  none
# Effect:  none
# shellcheck disable=SC2154 # of unit.sh

if [[ ! -e $watchdog_unit_file ]]; then exit 0; fi
if ! unit_active "$watchdog_unit" || [[ ! -L /etc/systemd/system/multi-user.target.wants/$watchdog_unit.service ]]; then fact stopped; fi
