#!/usr/bin/env bash
# Purpose: save standard input as the snapshot to verify.
# Inputs:  NAME    the directory's name
#          SHA256  the expected digest
# Effect:  snapshot.db in the directory

umask 077
scratch=$(scratch_directory)
cat >"$scratch/snapshot.db"
digest=$(sha256sum "$scratch/snapshot.db" | cut -d ' ' -f 1)
if [[ $digest != "$SHA256" ]]; then
  fail "the snapshot arrived incomplete" "check the network between the worker and the host, then retry"
fi
