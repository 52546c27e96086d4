#!/usr/bin/env bash
# Purpose: let the API server on this host write secrets plain; on the last control plane, rewrite all of them.
# Inputs:  LAST   true: every other control plane writes them plain by now
# Effect:  new secrets are plain in etcd; after the last control plane, all are. Every server still reads both

if plain_from_now_on; then
  restart_with_encryption
  changed "secrets are written plain"
fi
# The mark stays until the API server runs without the key: whoever goes on from here rewrites them once more.
if [[ $LAST == true ]] && rewriting_is_due; then rewrite_secrets; fi
