#!/usr/bin/env bash
# Purpose: define how keepalived and haproxy are installed in this OS family.
# Inputs:  none
# Effect:  none by itself

# install_packages <package…>
install_packages() {
  dnf_install "$@"
}
