#!/usr/bin/env bash
# Purpose: print this control plane's open rotation, so that it can be copied to another control plane.
# Inputs:  none
# Effect:  none; prints a base64 tar that contains private keys, or nothing if there is no rotation

# shellcheck disable=SC2154 # of rotation.sh
if [[ -s $rotation/state ]]; then tar -C "$rotation" -cf - . | base64 -w 0; fi
