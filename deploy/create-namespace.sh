#!/bin/sh
# Purpose: create the Temporal namespace for the client and worker.
# Inputs:  TEMPORAL_ADDRESS, NAMESPACE, RETENTION (such as 720h)
# Effect:  creates the namespace if it does not exist.
set -eu
until temporal operator cluster health --address "$TEMPORAL_ADDRESS" >/dev/null 2>&1; do
  sleep 1
done
if ! temporal operator namespace describe --address "$TEMPORAL_ADDRESS" -n "$NAMESPACE" >/dev/null 2>&1; then
  temporal operator namespace create --address "$TEMPORAL_ADDRESS" -n "$NAMESPACE" --retention "$RETENTION"
fi
