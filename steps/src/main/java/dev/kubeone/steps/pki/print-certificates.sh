#!/usr/bin/env bash
# Purpose: functions that print certificates for PrintedCertificate.java. Private keys in the same files are not printed.
# Inputs:  none
# Effect:  none

# print_certificates <name>: prints "certificate=BASE64 NAME" for each certificate in the PEM text on standard input, and
# "certificate=- NAME" if there is none
print_certificates() {
  FILE=$1 awk '{sub(/\r$/, "")}
    /^-----END CERTIFICATE-----/ && inside {print "certificate=" text, ENVIRON["FILE"]; found = 1}
    /^-----/ {inside = /^-----BEGIN CERTIFICATE-----/; text = ""; next}
    inside {text = text $1}
    END {if (!found) print "certificate=-", ENVIRON["FILE"]}'
}

# print_certificate_file <name> <path>: prints nothing if the file does not exist
print_certificate_file() {
  if [[ -e $2 ]]; then print_certificates "$1" < <(cat "$2" 2>/dev/null || true); fi
}

# print_embedded_certificates <name> <kubeconfig> <pattern for the keys, without "-data">
print_embedded_certificates() {
  local data
  if [[ ! -e $2 ]]; then return 0; fi
  while read -r data; do
    print_certificates "$1" < <(base64 -d <<<"$data" 2>/dev/null || true)
  done < <(sed -nE "s/^ *($3)-data: *//p" "$2")
}
