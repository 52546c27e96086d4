#!/usr/bin/env bash
# Purpose: let the API server on this host write secrets encrypted; on the last control plane, rewrite all of them.
# Inputs:  LAST         true: every other control plane writes them encrypted by now
#          ENCRYPTION   as in encryption/encryption.sh
# Effect:  new secrets are encrypted in etcd; after the last control plane, all are

if encrypt_from_now_on; then
  restart_with_encryption
  changed "secrets are written encrypted"
fi
if [[ $LAST == true ]] && rewriting_is_due; then rewrite_secrets; fi
rewriting_done
