#!/usr/bin/env bash
# Purpose: functions that store and renew the signing keys of apt sources.
# Inputs:  none
# Effect:  none by itself

# write_keyring <path> <armored key>
write_keyring() {
  install -d -m 755 "${1%/*}" || exit 1
  gpg --batch --yes --dearmor -o "$1.kubeone-new" <<<"$2" || exit 1
  chmod 644 "$1.kubeone-new" || exit 1
  mv -f "$1.kubeone-new" "$1" || exit 1
}

# renew_keyring <managed list>: fetches the repository's key again. Without TLS, only a renewed copy of the same key is accepted.
renew_keyring() {
  local key url armored
  if [[ ! $(<"$1") =~ signed-by=([^]\ ]+)\]\ ([^\ ]+)\ (/?) ]]; then return 1; fi
  key=${BASH_REMATCH[1]} url=${BASH_REMATCH[2]%/}/gpg
  if [[ -n ${BASH_REMATCH[3]} ]]; then url=${url%gpg}Release.key; fi
  armored=$(signing_key "$url") || exit 1
  if [[ $url != https://* && -s $key && $(key_fingerprint <"$key") != "$(key_fingerprint <<<"$armored")" ]]; then
    fail --decision "$url serves a different signing key than the one in $key, and the connection is not encrypted" \
      "verify the new fingerprint $(key_fingerprint <<<"$armored") with the repository's maintainers; then rm $key on the host and retry"
  fi
  write_keyring "$key" "$armored"
  changed "$key renewed"
}
