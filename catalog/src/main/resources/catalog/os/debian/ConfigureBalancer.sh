#!/usr/bin/env bash
# Purpose: define how keepalived and haproxy are installed in this OS family.
# Inputs:  none
# Effect:  none by itself

# install_packages <package…>
install_packages() {
  finish_packages
  require_packages "$@"
  apt_get -y --no-install-recommends install "$@"
}
