#!/usr/bin/env bash
# Purpose: collects the state of this host's etcd member directly, without the Kubernetes API.
# Inputs:  none
# Effect:  none

manifest=/etc/kubernetes/manifests/etcd.yaml

# report: passes the lines of etcd/report/report.sh to ObservedMember.java
report() {
  local line
  while read -r line; do say report.etcd "$line"; done
}

# etcd recreates its directory and an empty database before it exits, with an error that depends on its flags.
lost_its_data() { ! compgen -G "$(member_directory)/member/wal/*.wal" >/dev/null && ! grep -q -e --wal-dir "$manifest"; }

# damage: reports the newest error that only unusable data causes. A member in a crash loop may have just started a new log.
damage() {
  local line errors='tocommit\([0-9]+\) is out of range|has already been bootstrapped|permanently removed from the cluster'
  errors+='|crc mismatch|invalid database|checksum error|invalid page type|assertion failed: Page|failed to get all reachable pages'
  errors+='|failed to recover v3 backend|failed to find database snapshot file|wal: (file|snapshot) not found|found data inconsistency'
  line=$(find /var/log/pods/kube-system_etcd-*/etcd -name '*.log' -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -n 2 |
    cut -d' ' -f2- | xargs -r tail -qn 200 | grep -oE "$errors" | tail -n 1 | sed -E 's/\([0-9]+\)//' || true)
  if lost_its_data; then line="no write-ahead log"; fi
  if [[ -n $line ]]; then fact damage "$line"; fi
}

for path in /var/lib/etcd/*; do
  if [[ -e $path && $path != */@(member|lost+found) ]]; then fact otherFiles "$path"; fi
done
# shellcheck disable=SC2154 # of check/functions.sh
if load /var/lib/kubeone/etcd-generation && [[ $content =~ ^([0-9]{1,18})$'\n'*$ ]]; then fact generation "${BASH_REMATCH[1]}"; fi
if [[ ! -e $manifest ]]; then exit 0; fi

state=$(report_etcd without-health)
report <<<"$state"
# A refused connection (7) is a result: etcd is stopped or starting.
if [[ $state =~ etcd\.failed\.[a-z]+=([^7]|7[0-9]) ]]; then retry; fi
if [[ $state != *'"members":'* ]]; then
  damage
  # A member that starts without a quorum serves no requests.
  if ! lost_its_data && [[ -s $(member_directory)/member/snap/db ]]; then { report_stored_members 3 2>/dev/null || true; } | report; fi
elif [[ $(etcd_field leader "$state") == 0 ]]; then
  damage
  # An election takes about a second.
  deadline=$((SECONDS + 3))
  until ((SECONDS >= deadline)) || etcd_has_leader; do sleep 0.3; done
  retry
fi
