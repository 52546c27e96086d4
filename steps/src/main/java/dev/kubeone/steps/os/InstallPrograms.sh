#!/usr/bin/env bash
# Purpose: install packages of the distribution that other scripts need.
# Inputs:  PACKAGES   their names, separated by spaces
# Family:  install_packages <package…>
# Effect:  the packages are installed. A reset keeps them, because other software may depend on them by then.

read -ra names <<<"$PACKAGES"
install_packages "${names[@]}" ||
  fail "could not install $PACKAGES" "check the distribution's package repositories on the host or install the packages yourself, then retry"
changed "$PACKAGES installed"
