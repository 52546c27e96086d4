#!/usr/bin/env bash
# Purpose: installs the planned updates, and no others.
# Inputs:  UPDATES   NAME=VERSION words
# Family:  install_updates
# Effect:  the packages have these or later versions; changed configuration files are kept

pending=()
select_pending
package_manager "could not install the updates" "fix the cause on the host, then retry" install_updates "${pending[@]}"
for update in "${pending[@]}"; do changed "${update/=/ }"; done
