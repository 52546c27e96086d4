#!/usr/bin/env bash
# Purpose: make this host's API server write secrets unencrypted. On the last control plane, rewrite all secrets.
# Inputs:  LAST   true if all other control planes already write them unencrypted
# Effect:  new secrets are unencrypted in etcd; after the last control plane, all are. API servers still read both forms

if plain_from_now_on; then
  # The API server also reloads the file automatically, but at an unpredictable time.
  restart_api_server
  changed "secrets are written unencrypted"
fi
# The marker remains until the API server runs without the key, so a resumed run rewrites the secrets again.
if [[ $LAST == true ]] && rewriting_is_due; then rewrite_secrets; fi
