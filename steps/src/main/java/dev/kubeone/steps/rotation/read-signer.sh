#!/usr/bin/env bash
# Purpose: print the public facts that identify this control plane's credentials.
# Inputs:  none
# Effect:  none; prints NAME=VALUE lines

# shellcheck disable=SC2154 # of rotation.sh
if [[ -s $rotation/published ]]; then echo "published=$(<"$rotation/published")"; fi
echo "now=$(date +%s)"
key=$(key_ids /etc/kubernetes/pki/sa.key)
echo "tokenKey=$key"
for file in "$rotation"/old/{,front-proxy-}ca.crt; do
  if [[ -s $file ]]; then echo "oldCa=$(openssl x509 -in "$file" -outform DER | base64 -w 0)"; fi
done
