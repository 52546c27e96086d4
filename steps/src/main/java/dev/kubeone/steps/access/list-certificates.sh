#!/usr/bin/env bash
# Purpose: print the certificates of Kubernetes on this host. Private keys in the same files are not printed.
# Inputs:  none
# Effect:  none; see pki/print-certificates.sh for the output
for file in /etc/kubernetes/pki/{,etcd/}*.crt /var/lib/kubelet/pki/{*.crt,*-current.pem}; do
  print_certificate_file "$file" "$file"
done
for file in /etc/kubernetes/*.conf; do
  print_embedded_certificates "$file" "$file" 'client-certificate|certificate-authority'
done
