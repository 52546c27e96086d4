#!/usr/bin/env bash
# Purpose: print the credentials that this control plane accepts, and its retired encryption keys.
# Inputs:  none
# Effect:  none; prints NAME=BASE64 lines, which contain encryption keys

pki=/etc/kubernetes/pki
for file in "$pki"/{ca.crt,sa.pub} "$pki"/kubeone/encryption-until-*.yaml; do
  if [[ -s $file ]]; then echo "${file##*/}=$(base64 -w 0 "$file")"; fi
done
encryption=$(api_server_file encryption-provider-config)
if [[ -s $encryption ]]; then
  echo "encryption=$(base64 -w 0 "$encryption")"
elif [[ -n $encryption ]]; then
  echo "encryption="
fi
