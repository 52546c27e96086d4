#!/usr/bin/env bash
# Purpose: check whether the kubelet has a valid serving certificate that is not due for rotation.
# Inputs:  none
# Effect:  none; prints "yes" if it does
set -euo pipefail
export LC_ALL=C
if serves_on; then echo yes; fi
