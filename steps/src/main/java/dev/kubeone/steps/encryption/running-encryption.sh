#!/usr/bin/env bash
# Purpose: print the encryption configuration that this host's API server uses.
# Inputs:  none
# Effect:  none; prints it in base64, or nothing if there is none

file=$(api_server_file encryption-provider-config)
if [[ -s $file ]]; then base64 -w0 "$file"; fi
