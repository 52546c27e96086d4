#!/usr/bin/env bash
# Purpose: update the rules for cluster traffic in ufw and firewalld.
# Inputs:  FIREWALL_RULES   see firewall/firewall.sh
# Effect:  the managed rules are exactly these; other rules are unchanged

open_firewalls
