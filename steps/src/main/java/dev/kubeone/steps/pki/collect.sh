#!/usr/bin/env bash
# Purpose: collects the state of keys and certificates from files, without the Kubernetes API.
# Inputs:  none
# Effect:  none

# token_key: whether the API server still has the key that signed the tokens of pods
token_key() {
  local file keys known=''
  while read -r file; do
    if [[ ! -e $file ]]; then return 0; fi # reported in missingKeys
    if ! keys=$(key_ids "$file") || [[ -z $keys ]]; then
      unknown "service account tokens" "openssl cannot read $file"
      return 0
    fi
    known+=" $keys"
  done < <(sed -nE 's/^ *- --service-account-key-file=//p' "$manifest")
  if token_of_other_key "$known"; then fact replacedTokenKey /etc/kubernetes/pki/sa.pub; fi
}

kubernetes=/etc/kubernetes
manifest=$kubernetes/manifests/kube-apiserver.yaml

# CA and service account keys cannot be generated again.
while IFS=: read -r pod path; do
  pod=${pod##*/}
  if [[ ! -e $path ]]; then fact missingKeys "$path" "${pod%.yaml}"; fi
done < <(grep -HsoE '/etc/kubernetes/pki/(etcd/)?(ca|front-proxy-ca|sa)\.(crt|key|pub)' $kubernetes/manifests/*.yaml | sort -ut: -k2)
if [[ -e $manifest ]]; then
  if [[ -s $kubernetes/pki/kubeone/rotation/state ]]; then
    read -r credential state <$kubernetes/pki/kubeone/rotation/state
    fact rotation "$credential" "$state"
  fi
  for path in "$kubernetes"/pki/{,front-proxy-,etcd/}ca.key; do
    if [[ ! -e $path ]]; then fact absentCaKeys "$path"; fi
  done
fi

if grep -qs '^serverTLSBootstrap: true' /var/lib/kubelet/config.yaml $kubernetes/kubelet.conf.d/*.conf && ! serves_on; then
  say cluster.awaitsCertificate true
fi
# The paths must agree with pki/user-pods.sh.
while read -r path; do
  if grep -qsE 'path"?: *"?/etc/kubernetes(/?|/[a-z-]+\.conf|/pki(/[^", ]*)?)([", }]|$)' "$path"; then fact credentialPods "$path"; fi
done < <(other_static_pods)

if ! has openssl; then exit 0; fi

certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
if grep -qs "$certificate" $kubernetes/kubelet.conf && ! openssl x509 -noout -checkend 0 -in "$certificate" >/dev/null 2>&1; then
  say cluster.expired true
fi
user=$(kubelet_user)
if [[ -n $user ]]; then fact kubeletUser "$user"; elif kubelet_embeds_certificate; then fact embeddedKubeletCertificate; fi
if [[ -e $manifest ]]; then
  while read -r path; do fact untrusted "$path"; done < <(other_authorities)
  token_key
fi

# CAs are valid for ten years and are not renewed. The other certificates expire together, after one year.
ending=()
for certificate in "$kubernetes"/pki/apiserver*.crt "$kubernetes"/pki/front-proxy-client.crt "$kubernetes"/pki/etcd/{server,peer,healthcheck-client}.crt; do
  if [[ -s $certificate ]]; then ending+=("$certificate"); fi
done
if [[ ${#ending[@]} != 0 ]]; then
  for config in "$kubernetes"/{admin,super-admin,controller-manager,scheduler}.conf; do
    text=$(embedded certificate "$config")
    if [[ $text == -----BEGIN*END*----- ]]; then
      exec {pipe}< <(echo "$text")
      ending+=("/dev/fd/$pipe")
    fi
  done
  text=$(certificates "${ending[@]}")
  paste -d ' ' <(sed -n 's/^ *Not After *: *//p' <<<"$text" | date -f - +%s) <(sed -n 's/^ *Not Before *: *//p' <<<"$text" | date -f - +%s) |
    sort -n | head -1 | while read -r until from; do
      say certificates.hold $((until - $(date +%s)))
      say certificates.life $((until - from))
    done
  awk '/^ *Subject:/ {server = /CN ?= ?kube-apiserver$/} server && /(DNS|IP Address):/ {print}' <<<"$text" |
    { grep -oE '(DNS|IP Address):[^, ]+' || true; } | while IFS= read -r name; do say apiserver.name "${name#*:}"; done
fi
