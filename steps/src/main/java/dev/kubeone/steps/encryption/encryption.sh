#!/usr/bin/env bash
# Purpose: functions about the encryption of secrets in etcd: its key is made once, on the first control plane that needs
#          it, and lives beside kubeadm's own keys from then on.
# Inputs:  ENCRYPTION   made: with a key of our own; given: as the operator's configuration says; empty: none
#          secret: ENCRYPTION_CONFIGURATION, the operator's; ENCRYPTION_FILE, what another control plane has, in base64
# Effect:  none by itself

encryption=/etc/kubernetes/pki/kubeone/encryption.yaml
encryption_mark='# Made by kubeone, once: without its key nobody reads the secrets in etcd.'

# While the mark is there, secrets that were written before are still to be rewritten.
rewriting_is_due() { [[ -e $KUBEONE_STATE/secrets-to-rewrite ]]; }
rewriting_due() { touch "$KUBEONE_STATE/secrets-to-rewrite"; }
rewriting_done() { rm -f "$KUBEONE_STATE/secrets-to-rewrite"; }

encryption_is_there() { [[ -s $encryption ]]; }
encryption_is_made() { grep -qsxF "$encryption_mark" "$encryption"; }

# encryption_document <key> <first>: what comes first, key or identity, is what secrets are written with; both are read.
encryption_document() {
  local box identity
  box=$'      - secretbox:\n          keys:\n            - name: kubeone-1\n              secret: '$1
  identity='      - identity: {}'
  printf '%s\napiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n' "$encryption_mark"
  printf 'resources:\n  - resources: [secrets]\n    providers:\n'
  if [[ $2 == key ]]; then printf '%s\n%s\n' "$box" "$identity"; else printf '%s\n%s\n' "$identity" "$box"; fi
}

# write_encryption <first>: the file, if it is wanted; a key that was made stays for good. True if it was written.
write_encryption() {
  local document
  case ${ENCRYPTION:-} in
    made)
      if [[ -s $encryption ]]; then return 1; fi
      if [[ -n ${ENCRYPTION_FILE:-} ]]; then
        document=$(base64 -d <<<"$ENCRYPTION_FILE") || exit 1
      else
        document=$(encryption_document "$(head -c 32 /dev/urandom | base64 -w0)" "$1") || exit 1
      fi
      write_file "$encryption" 0600 "$document"$'\n' as-it-is
      ;;
    given)
      if encryption_is_made; then
        fail "secrets are encrypted with a key that kubeone made, which your configuration does not have" \
          "add that key to it: it is in $encryption on the control planes"
      fi
      write_file "$encryption" 0600 '@@ENCRYPTION_CONFIGURATION@@'
      ;;
    *) return 1 ;;
  esac
}

# encrypt_from_now_on: the key that was made comes first. True if it did not before.
encrypt_from_now_on() { first_from_now_on key secretbox; }

# plain_from_now_on: secrets are written as they are, and read both ways. True if it was otherwise before.
plain_from_now_on() { first_from_now_on identity identity; }

# first_from_now_on <first> <provider>: what encryption_document puts first, and how the file calls it.
first_from_now_on() {
  local key
  if ! encryption_is_made || [[ $(sed -nE 's/^ +- (identity|secretbox):.*/\1/p' "$encryption" | head -1) == "$2" ]]; then return 1; fi
  key=$(sed -n 's/^ *secret: //p' "$encryption") || exit 1
  rewriting_due
  write_file "$encryption" 0600 "$(encryption_document "$key" "$1")"$'\n' as-it-is
}

# restart_with_encryption: the API server reads the file by itself too, but nobody could say when.
restart_with_encryption() {
  local old
  old=$(api_server)
  stop_api_server "$old"
  await_api_server "$old" ||
    fail "the API server on this host does not become ready" "look at its logs in /var/log/pods on the host, then retry"
}

# rewrite_secrets: whoever changes a secret in between has it rewritten himself, but the whole list then counts as refused.
rewrite_secrets() {
  wait_until 180 "all secrets to be rewritten" replace_secrets ||
    fail "not all secrets could be rewritten" "see that the API accepts changes of secrets, then retry"
  changed "all secrets rewritten"
}

replace_secrets() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf) names
  names=$("${kubectl[@]}" get secrets --all-namespaces -o name) || return 1
  if [[ -z $names ]]; then return; fi
  "${kubectl[@]}" get secrets --all-namespaces -o json | "${kubectl[@]}" replace -f -
}

# retire_encryption: nothing is encrypted any more. The key stays under another name, for snapshots of etcd from before.
retire_encryption() {
  rewriting_done
  if encryption_is_made; then mv "$encryption" "${encryption%.yaml}-until-$(date +%s).yaml"; fi
}
