#!/usr/bin/env bash
# Purpose: records on this host that a one-off operation is complete.
# Inputs:  FILE     where the marker is stored
#          MARKER   identifies the operation
# Effect:  the file contains the marker

write_file "${FILE:?}" 0600 "$MARKER" as-it-is || true
