#!/usr/bin/env bash
# Purpose: collects the state of this host's etcd member directly, without the Kubernetes API.
# Inputs:  none
# Effect:  none

manifest=/etc/kubernetes/manifests/etcd.yaml

# field <name> <JSON>: prints the first number of that name, or 0, which etcd omits
field() { if [[ $2 =~ \"$1\":\"?([0-9]+) ]]; then echo "${BASH_REMATCH[1]}"; else echo 0; fi; }
id() { printf '%x' "$(field "$1" "$2")"; }

# members <name of the ID field>: reads one JSON object per line. A member gets its name when it starts.
members() {
  local member name role url
  while read -r member; do
    name='' role=voter url=''
    if [[ $member =~ \"name\":\"([^\"]+) ]]; then name=${BASH_REMATCH[1]}; fi
    if [[ $member == *'"isLearner":true'* ]]; then role=learner; fi
    if [[ $member =~ \"peerURLs\":\[\"([^\"]+) ]]; then url=${BASH_REMATCH[1]}; fi
    fact members "$(id "$1" "$member")" "$name" "$url" "$role"
    if [[ -z $name && $1 == ID ]]; then fact unstartedMembers "$url"; fi
  done
}

# damage: reports the newest error that only unusable data causes. A member in a crash loop may have just started a new log.
damage() {
  local line errors='tocommit\([0-9]+\) is out of range|has already been bootstrapped|permanently removed from the cluster'
  errors+='|crc mismatch|invalid database|checksum error|invalid page type|assertion failed: Page|failed to get all reachable pages'
  errors+='|failed to recover v3 backend|failed to find database snapshot file|wal: (file|snapshot) not found|found data inconsistency'
  line=$(find /var/log/pods/kube-system_etcd-*/etcd -name '*.log' -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -n 2 |
    cut -d' ' -f2- | xargs -r tail -qn 200 | grep -oE "$errors" | tail -n 1 | sed -E 's/\([0-9]+\)//' || true)
  # etcd recreates its directory and an empty database before it fails, with an error that depends on its flags.
  if [[ -z $line ]] && ! compgen -G '/var/lib/etcd/member/wal/*.wal' >/dev/null && ! grep -q -e --wal-dir "$manifest"; then
    line="no write-ahead log"
  fi
  if [[ -n $line ]]; then fact damage "$line"; fi
}

for path in /var/lib/etcd/*; do
  if [[ -e $path && $path != */@(member|lost+found) ]]; then fact otherFiles "$path"; fi
done
if [[ $(cat /var/lib/kubeone/etcd-generation 2>/dev/null || true) =~ ^[0-9]{1,18}$ ]]; then fact generation "${BASH_REMATCH[0]}"; fi
if [[ ! -e $manifest ]]; then exit 0; fi

code=0
response=$(ask_etcd '/health?serializable=true' 2>&1) || code=$?
if [[ $response =~ ALARM\ ([A-Z]+) ]]; then fact alarm "${BASH_REMATCH[1]}"; fi
if ((code == 0)); then response=$(ask_etcd /v3/maintenance/status -f -d '{}' 2>&1) || code=$?; fi
status=$response
if ((code == 0)); then response=$(ask_etcd /v3/cluster/member/list -f -d '{}' 2>&1) || code=$?; fi
if ((code != 0)); then
  # Connection refused: etcd is stopped or starting, which the kubelet check reports.
  if ((code != 7)); then unknown etcd "$(curl_reason "$response")"; fi
  damage
  # A member that starts without a quorum serves no requests.
  if [[ -s /var/lib/etcd/member/snap/db ]]; then { stored_members 3 2>/dev/null || true; } | members id; fi
  exit 0
fi

leader=$(id leader "$status")
quota=$(sed -nE "s/^ *- ['\"]?--quota-backend-bytes=([1-9][0-9]*).*/\1/p" "$manifest")
fact status "$(id cluster_id "$status")" "$(id member_id "$status")" "${leader#0}" "$(field raftIndex "$status")" \
  "$(field dbSize "$status")" "$(field dbSizeInUse "$status")" "${quota:-2147483648}"
{ grep -oE '\{"ID":"[0-9]+"[^}]*\}' <<<"$response" || true; } | members ID
while read -r member; do fact corruptMembers "$(printf '%x' "${member//[!0-9]/}")"; done < <(
  grep -oE 'memberID:[0-9]+ +alarm:CORRUPT' <<<"$status" || true
)
if response=$(ask_etcd /metrics -f 2>&1); then
  while read -r peer; do fact peers "$peer"; done < <(sed -nE 's/^etcd_network_active_peers\{.*Remote="([0-9a-f]+)"\} [1-9].*/\1/p' <<<"$response")
else
  unknown etcd "$(curl_reason "$response")"
fi
if [[ $leader == 0 ]]; then
  damage
  # An election takes about a second.
  deadline=$((SECONDS + 3))
  until ((SECONDS >= deadline)) || [[ $(ask_etcd /v3/maintenance/status -d '{}' 2>/dev/null || true) == *'"leader":"'* ]]; do
    read -rt 0.3 <> <(:) || true
  done
  retry
fi
