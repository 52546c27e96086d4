#!/usr/bin/env bash
# Purpose: tell whether the kubelet has a certificate of the cluster that it can go on serving with.
# Inputs:  none
# Effect:  none; prints "yes" if it has
set -euo pipefail
export LC_ALL=C
if serves_on; then echo yes; fi
