#!/usr/bin/env bash
# Purpose: print this control plane's encryption configuration so that it can be copied to another control plane.
# Inputs:  none
# Effect:  none; prints the configuration in base64, or nothing if there is none

if [[ -s /etc/kubernetes/pki/kubeone/encryption.yaml ]]; then base64 -w0 /etc/kubernetes/pki/kubeone/encryption.yaml; fi
