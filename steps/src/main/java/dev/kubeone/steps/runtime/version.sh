#!/usr/bin/env bash
# Purpose: functions for changing containerd's version.
# Inputs:  none
# Effect:  none by itself

# package_pattern <version>: prints the pattern of the packages of a line (2.3), a version (2.3.8) or a revision (2.3.8-1)
package_pattern() {
  case $1 in
    *-*) echo "$1*" ;;
    *.*.*) echo "$1-*" ;;
    *) echo "$1.*" ;;
  esac
}

# containerd_replaced: whether the running containerd is older than its binary. Not every package restarts it.
containerd_replaced() {
  local process
  process=$(systemctl show -p MainPID --value containerd) || exit 1
  [[ $(readlink "/proc/$process/exe") == *' (deleted)' ]]
}
