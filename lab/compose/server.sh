#!/bin/sh
# Purpose: the command of the stand-in for the temporalio/server image, which announces the container's own address.
# Inputs:  the server's environment variables
# Effect:  runs the Temporal server in place of this shell.
set -eu
TEMPORAL_BROADCAST_ADDRESS=$(hostname -i) exec temporal-server start
