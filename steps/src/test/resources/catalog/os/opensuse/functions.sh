#!/usr/bin/env bash
# Purpose: what the scripts of this family share.
# Inputs:  none
# Effect:  none by itself

# install_locked <package> <version>
install_locked() {
  if [[ $(rpm -q --qf '%{VERSION}' "$1" 2>/dev/null || true) != "$2"* ]]; then
    zypper --quiet removelock "$1"
    zypper --quiet --non-interactive install --oldpackage "$1=$2"
    changed "$1 $2"
  fi
  zypper --quiet addlock "$1"
}

install_packages() { zypper --quiet --non-interactive install "$@"; }
