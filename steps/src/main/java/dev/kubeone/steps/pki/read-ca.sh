#!/usr/bin/env bash
# Purpose: print the cluster's CA certificate.
# Inputs:  none
# Effect:  none; prints the certificate

cat /etc/kubernetes/pki/ca.crt
