#!/usr/bin/env bash
# Purpose: collects the state of this host's etcd member directly, without the Kubernetes API.
# Inputs:  none
# Effect:  none

for path in /var/lib/etcd/*; do
  if [[ -e $path && $path != */@(member|lost+found) ]]; then fact otherFiles "$path"; fi
done
if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then exit 0; fi

code=0
response=$(ask_etcd '/health?serializable=true' 2>&1) || code=$?
if [[ $response =~ ALARM\ ([A-Z]+) ]]; then fact alarm "${BASH_REMATCH[1]}"; fi
if ((code == 0)); then response=$(ask_etcd /v3/cluster/member/list -f -d '{}' 2>&1) || code=$?; fi
case $code in
  0)
    # A member gets its name when it starts.
    while read -r member; do
      if [[ $member != *'"name":'* && $member =~ (https?://[^\"]+) ]]; then fact unstartedMembers "${BASH_REMATCH[1]}"; fi
    done < <(grep -oE '\{"ID":"[0-9]+"[^}]*\}' <<<"$response" || true)
    ;;
  7) ;; # Connection refused: etcd is stopped or starting, which the kubelet check reports.
  *) unknown etcd "$(curl_reason "$response")" ;;
esac
