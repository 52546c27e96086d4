#!/usr/bin/env bash
# Purpose: remove all job records from this host as the last action of a reset.
# Inputs:  none.
# Effect:  removes /var/lib/kubeone and /run/kubeone; fails if a job is running or stopping.
set -euo pipefail

running=$(systemctl list-units --no-legend --plain --state=active,activating,deactivating 'kubeone-*.service')
if [[ -n $running ]]; then
  echo "cannot remove the job ledger while jobs are running:" >&2
  echo "$running" >&2
  exit 1
fi
rm -rf /var/lib/kubeone /run/kubeone
