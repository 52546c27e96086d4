#!/usr/bin/env bash
# Purpose: print the admin kubeconfig.
# Inputs:  ONLY_READY   true: only if this host's API server is ready
# Effect:  none; prints the file, or nothing if there is none

if [[ ${ONLY_READY:-} == true ]] && ! own_api; then exit 0; fi
if [[ -s /etc/kubernetes/admin.conf ]]; then cat /etc/kubernetes/admin.conf; fi
