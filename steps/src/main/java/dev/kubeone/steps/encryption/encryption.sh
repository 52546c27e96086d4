#!/usr/bin/env bash
# Purpose: functions for the encryption of secrets in etcd. The key is generated once, on the first control plane that
#          needs it, and is stored next to the kubeadm keys.
# Inputs:  ENCRYPTION   made: use a generated key; given: use the user's configuration; empty: no encryption
#          secret: ENCRYPTION_CONFIGURATION, from the user; ENCRYPTION_FILE, from another control plane, in base64
# Effect:  none by itself

encryption=/etc/kubernetes/pki/kubeone/encryption.yaml
encryption_mark='# Made by kubeone, once: without its key nobody reads the secrets in etcd.'

# The marker means that existing secrets still have to be rewritten.
rewriting_is_due() { [[ -e $KUBEONE_STATE/secrets-to-rewrite ]]; }
rewriting_due() { touch "$KUBEONE_STATE/secrets-to-rewrite"; }
rewriting_done() { rm -f "$KUBEONE_STATE/secrets-to-rewrite"; }

encryption_is_there() { [[ -s $encryption ]]; }
encryption_is_made() { grep -qsxF "$encryption_mark" "$encryption"; }

# encryption_document <key> <first> [name of the key]: secrets are written with the first provider (key or identity) and read with both.
encryption_document() {
  local box identity
  box=$'      - secretbox:\n          keys:\n            - name: '${3:-kubeone-1}$'\n              secret: '$1
  identity='      - identity: {}'
  printf '%s\napiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n' "$encryption_mark"
  printf 'resources:\n  - resources: [secrets]\n    providers:\n'
  if [[ $2 == key ]]; then printf '%s\n%s\n' "$box" "$identity"; else printf '%s\n%s\n' "$identity" "$box"; fi
}

# write_encryption <first>: writes the file if encryption is enabled. An existing file is kept. Succeeds if it wrote the file.
write_encryption() {
  local document
  if encryption_is_there; then return 1; fi
  case ${ENCRYPTION:-} in
    made)
      if [[ -n ${ENCRYPTION_FILE:-} ]]; then
        document=$(base64 -d <<<"$ENCRYPTION_FILE") || exit 1
      else
        document=$(encryption_document "$(head -c 32 /dev/urandom | base64 -w0)" "$1") || exit 1
      fi
      write_file "$encryption" 0600 "$document"$'\n' as-it-is
      ;;
    given) write_file "$encryption" 0600 "${ENCRYPTION_CONFIGURATION:-}" as-it-is ;;
    *) return 1 ;;
  esac
}

# replace_encryption: installs the user's configuration, which KeyChange has checked. Older snapshots need the previous keys.
replace_encryption() {
  if [[ ${ENCRYPTION:-} != given || $(<"$encryption")$'\n' == "${ENCRYPTION_CONFIGURATION:-}" ]]; then return 0; fi
  write_file "${encryption%.yaml}-until-$(date +%s).yaml" 0600 "$(<"$encryption")"$'\n' as-it-is || true
  write_file "$encryption" 0600 "${ENCRYPTION_CONFIGURATION:?}" as-it-is
}

# encrypt_from_now_on: makes the generated key the first provider. Succeeds if the file changed.
encrypt_from_now_on() { first_from_now_on key secretbox; }

# plain_from_now_on: makes identity the first provider; both forms remain readable. Succeeds if the file changed.
plain_from_now_on() { first_from_now_on identity identity; }

# first_from_now_on <first> <provider>: <first> is the argument for encryption_document, <provider> its name in the file.
first_from_now_on() {
  local key name
  if ! encryption_is_made || [[ $(sed -nE 's/^ +- (identity|secretbox):.*/\1/p' "$encryption" | head -1) == "$2" ]]; then return 1; fi
  key=$(sed -n 's/^ *secret: //p' "$encryption") || exit 1
  name=$(sed -n 's/^ *- name: //p' "$encryption") || exit 1
  rewriting_due
  write_file "$encryption" 0600 "$(encryption_document "$key" "$1" "$name")"$'\n' as-it-is
}

# rewrite_secrets: a concurrent update also rewrites a secret, but the conflict fails the whole list, so this retries.
rewrite_secrets() {
  wait_until 180 "all secrets to be rewritten" replace_secrets ||
    fail "could not rewrite all secrets" "check that the API server accepts updates to secrets, then retry"
  changed "all secrets rewritten"
}

replace_secrets() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf) names
  names=$("${kubectl[@]}" get secrets --all-namespaces -o name) || return 1
  if [[ -z $names ]]; then return; fi
  "${kubectl[@]}" get secrets --all-namespaces -o json | "${kubectl[@]}" replace -f -
}

# retire_encryption: call it when no secret is encrypted anymore. The key is kept under another name for older etcd snapshots.
retire_encryption() {
  rewriting_done
  if encryption_is_made; then mv "$encryption" "${encryption%.yaml}-until-$(date +%s).yaml"; fi
}
