#!/usr/bin/env bash
# Purpose: report what a defragmentation must know about this control plane.
# Inputs:  none
# Effect:  none; prints "defragmenting" while defragment.sh runs, or else "serving" if the API server is ready

lock=/run/kubeone-defragment.lock
if [[ -e $lock ]] && ! flock --shared --nonblock "$lock" true; then
  echo defragmenting
elif own_api; then
  echo serving
fi
