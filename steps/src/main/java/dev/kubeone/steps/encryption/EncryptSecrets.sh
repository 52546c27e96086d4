#!/usr/bin/env bash
# Purpose: make this host's API server write secrets encrypted. On the last control plane, rewrite all secrets.
# Inputs:  LAST         true if all other control planes already write them encrypted
#          ENCRYPTION   as in encryption/encryption.sh
# Effect:  new secrets are encrypted in etcd; after the last control plane, all are

if encrypt_from_now_on; then
  # The API server also reloads the file automatically, but at an unpredictable time.
  restart_api_server
  changed "secrets are written encrypted"
fi
if [[ $LAST == true ]] && rewriting_is_due; then rewrite_secrets; fi
rewriting_done
