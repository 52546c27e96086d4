#!/usr/bin/env bash
# Purpose: collects the state of keys and certificates from files, without the Kubernetes API. PkiReading.java parses them.
# Inputs:  none
# Effect:  none
# shellcheck disable=SC2154 # of check/functions.sh

# show_embedded <kubeconfig>: its client certificate
show_embedded() {
  local content
  if load "$1" && [[ $content =~ client-certificate-data:\ ([^$'\n']+) ]]; then
    raw "$1" "$(base64 -d <<<"${BASH_REMATCH[1]}" 2>/dev/null)"
  fi
}

# token_keys: the API server's keys for service account tokens, and the headers of the tokens of pods
token_keys() {
  local line lines file content header signature
  mapfile -t lines <"$manifest"
  for line in ${lines[@]+"${lines[@]}"}; do
    if [[ $line != *'- --service-account-key-file='* ]]; then continue; fi
    file=${line#*=}
    if ! load "$file"; then return 0; fi # reported in missingKeys; without the headers, nothing is compared
    if [[ $content == *@(PRIVATE|RSA\ PUBLIC)\ KEY* ]]; then content=$(public_keys "$file") || content=''; fi
    raw token-key "$file"$'\n'"$content"
  done
  for file in /var/lib/kubelet/pods/*/volumes/kubernetes.io~projected/*/token; do
    if [[ ! -s $file ]]; then continue; fi
    IFS=. read -r header _ signature <"$file" || true
    # Another kind of file would be a secret as a whole.
    if [[ $header == eyJ* && -n $signature ]]; then raw token-header "$header"; fi
  done
}

kubernetes=/etc/kubernetes
manifest=$kubernetes/manifests/kube-apiserver.yaml

# CA and service account keys cannot be generated again.
missing=
while IFS=: read -r pod path; do
  pod=${pod##*/}
  if [[ ! -e $path && $missing != *"$path "* ]]; then
    fact missingKeys "$path" "${pod%.yaml}"
    missing+="$path "
  fi
done < <(exec grep -HsoE '/etc/kubernetes/pki/(etcd/)?(ca|front-proxy-ca|sa)\.(crt|key|pub)' $kubernetes/manifests/*.yaml)
if [[ -e $manifest ]]; then
  if [[ -s $kubernetes/pki/kubeone/rotation/state ]]; then
    read -r credential state <$kubernetes/pki/kubeone/rotation/state
    fact rotation "$credential" "$state"
  fi
  for path in "$kubernetes"/pki/{,front-proxy-,etcd/}ca.key; do
    if [[ ! -e $path ]]; then fact absentCaKeys "$path"; fi
  done
fi

for path in /var/lib/kubelet/config.yaml "$kubernetes"/kubelet.conf.d/*.conf; do
  if load "$path" && [[ $'\n'$content == *$'\nserverTLSBootstrap: true'* ]]; then raw serving-requested true; fi
done
# The paths must agree with pki/user-pods.sh.
while read -r path; do
  if grep -qsE 'path"?: *"?/etc/kubernetes(/?|/[a-z-]+\.conf|/pki(/[^", ]*)?)([", }]|$)' "$path"; then fact credentialPods "$path"; fi
done < <(other_static_pods)

show /var/lib/kubelet/pki/kubelet-{client,server}-current.pem \
  $kubernetes/pki/{ca,front-proxy-ca,front-proxy-client,etcd/{ca,server,peer,healthcheck-client}}.crt $kubernetes/pki/apiserver*.crt
for name in admin super-admin controller-manager scheduler; do show_embedded "$kubernetes/$name.conf"; done
if load $kubernetes/kubelet.conf; then
  if [[ $content == */var/lib/kubelet/pki/kubelet-client-current.pem* ]]; then raw kubelet-rotates true; fi
  if [[ $content == *'client-certificate-data: '* ]]; then raw kubelet-embeds true; fi
  if [[ $content != *'client-certificate: '* ]]; then show_embedded $kubernetes/kubelet.conf; fi
fi
if [[ -e $manifest ]]; then
  raw api-server true
  token_keys
fi
