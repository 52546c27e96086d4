#!/usr/bin/env bash
# Purpose: check that this node reaches an API server of its cluster at an endpoint.
# Inputs:  ENDPOINT, ENDPOINT_PORT   see own-endpoint.sh
# Effect:  none

wait_until 120 "$ENDPOINT:$ENDPOINT_PORT to forward to an API server" behind_endpoint ||
  fail --decision "$ENDPOINT:$ENDPOINT_PORT does not forward to an API server of this cluster: $(ask_endpoint)" \
    "fix the load balancer or its DNS record and retry, or cancel the run and revert apiEndpoint"
