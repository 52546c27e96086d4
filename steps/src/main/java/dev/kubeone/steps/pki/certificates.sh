#!/usr/bin/env bash
# Purpose: functions that read certificates on a host.
# Inputs:  none
# Effect:  none by itself

# certificates FILE…: prints them as text. "openssl x509" is several times slower because it first detects the file type.
certificates() {
  local file named=()
  for file in "$@"; do named+=(-certfile "$file"); done
  openssl crl2pkcs7 -nocrl "${named[@]}" | openssl pkcs7 -print_certs -noout -text
}

# node_name: the name in the kubelet's client certificate; nothing on a host that is not a node
node_name() {
  if [[ ! -e /etc/kubernetes/kubelet.conf ]]; then return 0; fi
  if [[ $(openssl asn1parse -in /var/lib/kubelet/pki/kubelet-client-current.pem 2>/dev/null) =~ :system:node:([^[:space:]]+) ]]; then
    echo "${BASH_REMATCH[1]}"
  fi
}

# serves_on: whether the kubelet has a serving certificate that is not due for rotation. The kubelet rotates a one-year
# certificate at the latest 36 days before it expires.
serves_on() {
  local serving=/var/lib/kubelet/pki/kubelet-server-current.pem until
  if ! command -v openssl >/dev/null; then
    [[ -e $serving ]]
    return
  fi
  until=$(certificates "$serving" 2>/dev/null | sed -n 's/^ *Not After *: *//p' | date -f - +%s) || return
  ((until - $(date +%s) > 36 * 86400))
}

# each_key <file> <command…>: runs the command for each public or private key in the file, with its public key as input
each_key() {
  local line key=''
  while IFS= read -r line || [[ -n $line ]]; do
    key+=$line$'\n'
    if [[ $line == -----END*KEY-----* ]]; then
      { openssl pkey -pubin <<<"$key" || openssl pkey -pubout <<<"$key"; } 2>/dev/null | "${@:2}" || return 1
      key=''
    fi
  done <"$1"
}

public_keys() { each_key "$1" cat; }

key_id() { openssl pkey -pubin -outform DER | openssl dgst -sha256 -binary | base64 | tr '/+' '_-' | tr -d =; }

# key_ids <file>: prints the ID of each key in the file, as the headers of service account tokens have it
key_ids() { each_key "$1" key_id; }

# token_of_other_key <key IDs>: whether a pod on this host has a service account token that none of these keys signed
token_of_other_key() {
  local file header
  for file in /var/lib/kubelet/pods/*/volumes/kubernetes.io~projected/*/token; do
    if [[ ! -s $file ]]; then continue; fi
    header=$(cut -d. -f1 "$file" | tr '_-' '/+')
    while ((${#header} % 4)); do header+='='; done
    if [[ $(base64 -d <<<"$header" 2>/dev/null || true) =~ \"kid\":\"([^\"]+)\" && $1 != *"${BASH_REMATCH[1]}"* ]]; then return 0; fi
  done
  return 1
}

# other_authorities: prints the control plane certificates that are not signed by the cluster's CAs, one per line. Expiry is
# ignored, as is the system trust store. A CA that has signed none of its certificates is skipped, because it was itself replaced
# and new certificates would not be trusted. The exception is front-proxy-ca, which signs only one.
other_authorities() {
  local pki=/etc/kubernetes/pki authority names name files options said
  while read -r authority names; do
    files=() options=()
    for name in $names; do
      if [[ $name != /* ]]; then name=$pki/$name; fi
      if [[ -s $name ]]; then
        files+=("$name")
        options+=(-untrusted "$name") # the file may contain an intermediate CA
      fi
    done
    if [[ ${#files[@]} == 0 || ! -s $pki/$authority ]]; then continue; fi
    said=$(SSL_CERT_DIR=/nonexistent openssl verify -no_check_time -partial_chain "${options[@]}" \
      -CAfile "$pki/$authority" "${files[@]}" 2>&1 || true)
    if [[ $said != *': OK'* && $authority != front-proxy-ca.crt ]]; then continue; fi
    # The X509_verify_cert error codes for an unknown issuer and an invalid signature.
    awk '/^error [0-9]+ at / {other = $2 ~ /^(2|7|18|19|20|21)$/}
      /^error .*[.]crt: verification failed$/ && other {sub(/^error /, ""); sub(/: verification failed$/, ""); print}' <<<"$said"
  done <<'END'
ca.crt apiserver.crt apiserver-kubelet-client.crt /var/lib/kubelet/pki/kubelet-client-current.pem
etcd/ca.crt apiserver-etcd-client.crt etcd/server.crt etcd/peer.crt etcd/healthcheck-client.crt
front-proxy-ca.crt front-proxy-client.crt
END
}

# kubelet_user: prints the user in kubelet.conf if it is not the node. Users sometimes overwrite the file with admin.conf when
# its certificate expires. The node becomes Ready again, but an upgrade cannot find it.
kubelet_user() {
  local file=/etc/kubernetes/kubelet.conf subject
  if [[ ! -s $file ]] || grep -qs 'client-certificate: ' "$file"; then return 0; fi
  subject=$(sed -n 's/^ *client-certificate-data: //p' "$file" | base64 -d 2>/dev/null | openssl x509 -noout -subject 2>/dev/null || true)
  if [[ $subject =~ CN\ ?=\ ?([^,/]+) && ${BASH_REMATCH[1]} != system:node:* ]]; then echo "${BASH_REMATCH[1]}"; fi
}

# embedded <certificate|key> <kubeconfig>: prints it as PEM, if the file embeds one
embedded() { sed -n "s/^ *client-$1-data: //p" "$2" 2>/dev/null | base64 -d 2>/dev/null || true; }

# kubelet_embeds_certificate: the kubelet does not rotate a certificate in kubelet.conf, and does not start once it has expired.
kubelet_embeds_certificate() { grep -qs 'client-certificate-data: ' /etc/kubernetes/kubelet.conf; }

# give_back_kubelet_conf: restores the file that kubeadm writes, which uses the kubelet's client certificate
give_back_kubelet_conf() {
  local file=/etc/kubernetes/kubelet.conf own=/var/lib/kubelet/pki/kubelet-client-current.pem server
  if ! kubelet_embeds_certificate; then return 0; fi
  if [[ -z $(kubelet_user) ]] && ! openssl x509 -noout -checkend 0 -in "$own" >/dev/null 2>&1; then
    install -d -m 755 "${own%/*}"
    (umask 077 && { embedded certificate "$file" && embedded key "$file"; } >"${own%current.pem}embedded.pem")
    ln -sfn "${own%current.pem}embedded.pem" "$own"
  fi
  server=$(sed -nE '/^ *server: *(.*)$/ {s//\1/p; q}' "$file")
  write_file "$file" 0600 "apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority-data: $(base64 -w 0 /etc/kubernetes/pki/ca.crt)
    server: $server
  name: default-cluster
contexts:
- context:
    cluster: default-cluster
    namespace: default
    user: default-auth
  name: default-context
current-context: default-context
users:
- name: default-auth
  user:
    client-certificate: $own
    client-key: $own
"
  if openssl x509 -noout -checkend 0 -in "$own" >/dev/null 2>&1; then systemctl restart kubelet; fi
}
