#!/usr/bin/env bash
# Purpose: functions that check an etcd member before and after it restarts with a new manifest.
# Inputs:  none
# Effect:  none by itself

known_cluster='' known_revision=0

image_in() { sed -nE '/^ +(- )?image: *"?([^" ]+).*/ {s//\2/p; q}' "$1"; }

# keep_newer_etcd <new manifest>: etcd is never downgraded.
keep_newer_etcd() {
  local running wanted
  running=$(image_in /etc/kubernetes/manifests/etcd.yaml)
  wanted=$(image_in "$1")
  if ! printf '%s\n' "$running" "$wanted" | sed -E 's/@.*//; s/.*:v?//; s/-.*//' | sort -VC; then
    echo "$running is newer than $wanted and is kept"
    sed -i "s|image: $wanted\$|image: $running|" "$1"
  fi
}

# others_have_quorum: with fewer than three voters, a restart always interrupts the cluster.
others_have_quorum() {
  local own members member voters=0 healthy=0
  own=$(etcd_status member_id) && members=$(ask_etcd /v3/cluster/member/list -f -d '{}') || return 1
  while read -r member; do
    voters=$((voters + 1))
    if [[ $(etcd_field ID "$member") != "$own" && $member =~ \"clientURLs\":\ *\[\"([^\"]+) ]] &&
      ask_member "${BASH_REMATCH[1]}/health?exclude=NOSPACE" -f; then healthy=$((healthy + 1)); fi
  done < <(grep -oE '[{]"ID":[^}]*' <<<"$members" | grep -v '"isLearner"')
  ((voters < 3 || healthy > voters / 2))
}

# before_member_restart <new manifest>: fails while everything still runs, and notes what member_lost_data expects.
before_member_restart() {
  local found status
  if [[ -e /etc/kubernetes/manifests/etcd.yaml ]] && found=$(data_elsewhere) && [[ -n $found ]]; then
    fail --decision "etcd's data is not in /var/lib/etcd; see ${found#* }" "cancel this run; kubeone-client plan shows how to move the data"
  fi
  found=$(host_path "$1" "$(sed -n 's/^ *- --data-dir=//p' "$1")")
  is_etcd_directory "$found" ||
    fail --decision "$1 would start etcd on $found, which is not /var/lib/etcd" "make $found a symbolic link to /var/lib/etcd, then retry"
  require_image "$(image_in "$1")"
  # A member that is down or has no leader does not contribute to a quorum.
  status=$(ask_status '') || return 0
  known_cluster=$(etcd_field cluster_id "$status")
  known_revision=$(etcd_field revision "$status")
  if [[ $(etcd_field leader "$status") == 0 ]]; then return 0; fi
  wait_until 60 "the other etcd members" others_have_quorum ||
    fail "etcd would lose quorum while this member restarts" "repair the members that kubeone-client etcd status reports, then retry"
}

# member_lost_data: prints why the healthy member may not be the one that was stopped
member_lost_data() {
  local status cluster revision
  if [[ -z $known_cluster ]]; then return 0; fi
  if ! status=$(ask_status '' || ask_status ''); then
    echo "its revision could not be checked"
    return 0
  fi
  cluster=$(etcd_field cluster_id "$status")
  revision=$(etcd_field revision "$status")
  if [[ $cluster != "$known_cluster" ]]; then
    printf 'it belongs to cluster %x instead of %x\n' "$cluster" "$known_cluster"
  elif ((revision < known_revision)); then
    echo "its revision fell from $known_revision to $revision"
  fi
}
