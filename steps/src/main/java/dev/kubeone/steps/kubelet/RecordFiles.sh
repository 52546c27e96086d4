#!/usr/bin/env bash
# Purpose: record the Kubernetes files on this host so that later changes can be detected.
# Inputs:  KUBERNETES_VERSION   the running version, without a leading v
# Effect:  restricted file modes, see modes.sh; copies and file modes under /var/lib/kubeone/record

if [[ $(recorded_version) == "$KUBERNETES_VERSION" ]]; then exit 0; fi
restrict_modes
record_files "$KUBERNETES_VERSION" ||
  fail "could not record the Kubernetes files" "check that /var/lib/kubeone has free space, then retry"
changed "$(kubernetes_files | wc -l) files recorded"
