#!/usr/bin/env bash
# Purpose: a function for scripts that probe with curl.
# Inputs:  none
# Effect:  none

# curl_reason <output of curl>: its error message, without the prefix
curl_reason() { sed -nE '$s/^curl: (\([0-9]+\) )?//p' <<<"$1"; }
