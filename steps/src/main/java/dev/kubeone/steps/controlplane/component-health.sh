#!/usr/bin/env bash
# Purpose: ask this host's control plane for its own health: see controlplane/health.sh.
# Inputs:  none
# Effect:  none; prints a line for each component: its name, then ok or silent

for component in kube-apiserver kube-controller-manager kube-scheduler; do
  if healthy "$component"; then echo "$component ok"; else echo "$component silent"; fi
done
