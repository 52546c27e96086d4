#!/usr/bin/env bash
# Purpose: check the health of this host's control plane components. See controlplane/health.sh.
# Inputs:  none
# Effect:  none; prints a line for each component: its name, then ok or silent

for component in kube-apiserver kube-controller-manager kube-scheduler; do
  if healthy "$component"; then echo "$component ok"; else echo "$component silent"; fi
done
