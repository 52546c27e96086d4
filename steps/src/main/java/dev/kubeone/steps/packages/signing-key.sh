#!/usr/bin/env bash
# Purpose: functions that fetch the signing key of a package repository, for every family that installs packages.
# Inputs:  none
# Effect:  none by itself

# download_key <url>: prints the armored key. Otherwise prints the reason and fails.
download_key() {
  local armored
  armored=$(curl -fsSL --retry 3 --retry-connrefused --max-time 60 "$1" 2>&1) || true
  if [[ $armored != *'END PGP PUBLIC KEY BLOCK'* ]]; then
    sed 1q <<<"${armored:0:200}"
    return 1
  fi
  echo "$armored"
}

# key_records: gpg's description of the keys on standard input. Nothing is imported.
key_records() {
  local home code=0
  home=$(mktemp -d)
  gpg --homedir "$home" --batch --no-autostart --show-keys --with-colons 2>/dev/null || code=$?
  rm -rf "$home"
  return "$code"
}

# key_fingerprint: of the first key on standard input
key_fingerprint() { key_records | awk -F: '$1 == "fpr" && !seen++ {print $10}'; }

# key_expired <armored>: succeeds only if gpg read it and every key in it has expired
key_expired() {
  local records
  records=$(key_records <<<"$1") || return 1
  grep -q '^pub:e:' <<<"$records" && ! grep -q '^pub:[^e]' <<<"$records"
}

# signing_key <url>: prints the armored key, or exits the calling shell with an error. Kubernetes extends its key before it expires,
# but repositories of unsupported releases keep serving the expired copy (kubernetes/release issue 3818). The copy of a later
# release verifies them too.
signing_key() {
  local armored minor later
  armored=$(download_key "$1") ||
    fail "could not download the signing key $1: $armored" \
      "check that the host can reach it and that no proxy intercepts the request, or set proxy or packageSources in the manifest"
  if ! key_expired "$armored"; then
    echo "$armored"
    return 0
  fi
  if [[ $1 =~ /v1\.([0-9]+)/ ]]; then
    minor=${BASH_REMATCH[1]}
    for ((later = minor + 1; later <= minor + 12; later++)); do
      if armored=$(download_key "${1/"/v1.$minor/"//v1.$later/}") && ! key_expired "$armored"; then
        echo "$armored"
        return 0
      fi
    done
  fi
  fail "the signing key $1 has expired, and no renewed copy was found" \
    "check the host's clock (date); if it is correct, the repository's maintainers must renew the key, or set packageSources in the manifest"
}
