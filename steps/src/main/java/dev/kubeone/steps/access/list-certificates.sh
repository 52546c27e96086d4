#!/usr/bin/env bash
# Purpose: print the certificates of Kubernetes on this host. Private keys in the same files are not printed.
# Inputs:  none
# Effect:  none; prints "BASE64 PATH" for each certificate, and "- PATH" for a certificate file that contains none

# print_certificates <path>: reads PEM text from standard input
print_certificates() {
  FILE=$1 awk '{sub(/\r$/, "")}
    /^-----BEGIN CERTIFICATE-----/ {inside = 1; text = ""; next}
    /^-----END CERTIFICATE-----/ && inside {print text, ENVIRON["FILE"]; inside = 0; found = 1}
    inside {text = text $1}
    END {if (!found) print "-", ENVIRON["FILE"]}'
}

shopt -s nullglob
for file in /etc/kubernetes/pki/{,etcd/}*.crt /var/lib/kubelet/pki/{*.crt,*-current.pem}; do
  if [[ -e $file ]]; then print_certificates "$file"; fi < <(cat "$file" 2>/dev/null || true)
done
for file in /etc/kubernetes/*.conf; do
  while read -r data; do
    print_certificates "$file" < <(base64 -d <<<"$data" 2>/dev/null || true)
  done < <(sed -nE 's/^ *(client-certificate|certificate-authority)-data: *//p' "$file")
done
