#!/usr/bin/env bash
# Purpose: the timer's renewal of this host's certificates, when they are due and the cluster can spare its API server.
# Inputs:  none
# Effect:  as with RenewCertificates.sh
# shellcheck disable=SC2154 # of pki/renew.sh and rotation/rotation.sh

pki=/etc/kubernetes/pki
# record/marks.sh gives no run the lock while this file exists. systemd removes it when the service stops.
renewing=/run/control-plane-upkeep/renewing
# The control planes take turns with an etcd lease, whose ID can be granted only once. It outlasts the waits of a renewal.
turn='"ID":"30246429013012069"'

date_of() { date -d "$(openssl x509 -noout "-$1date" -in "$pki/apiserver.crt" | cut -d= -f2)" +%s; }
take_turn() { ask_etcd /v3/lease/grant -f -d "{$turn,\"TTL\":900}"; }
end_turn() { ask_etcd /v3/lease/revoke -f -d "{$turn}" >/dev/null || echo "kubeone: the next control plane must wait for the lease to expire"; }

# others_healthy: a ready API server has a healthy etcd member. This host's components may be down after an interrupted renewal.
others_healthy() {
  local members own address
  members=$(ask_etcd /v3/cluster/member/list -f -d '{}') && own=$(etcd_status member_id) || return 1
  while read -r member; do
    if [[ $member == "{\"ID\":\"$own\""* ]]; then continue; fi
    [[ $member =~ \"name\":\"([^\"]+)\".*\"clientURLs\":\[\"(https://[^\"]+):[0-9]+\" ]] || return 1
    address=${BASH_REMATCH[2]}
    kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 10s -n kube-system wait --for condition=Ready --timeout 10s \
      {pod/kube-controller-manager,pod/kube-scheduler}-"${BASH_REMATCH[1]}" || return 1
    [[ $(curl -ks --noproxy '*' --max-time 3 "$address:6443/readyz") == ok ]] || return 1
  done < <(grep -oE '[{]"ID":[^}]*' <<<"$members")
}

if [[ ! -s $pki/apiserver.crt ]]; then exit 0; fi
# As in RenewCertificates.java: the last 30 days, or the last third of a shorter lifetime.
soon=$((($(date_of end) - $(date_of start)) / 3))
soon=$((soon < 30 * 86400 ? soon : 30 * 86400))
if [[ ! -e $restart_due ]] && ! any_ends_within "$soon"; then exit 0; fi

for key in "$pki"/{,front-proxy-,etcd/}ca.key; do
  if [[ ! -s $key ]]; then fail "the certificates cannot be renewed without $key" "restore it from another control plane or from a backup"; fi
done
if ! wait_until 900 "the other control planes to finish their renewals" take_turn; then postpone "etcd did not grant this host its turn"; fi
trap 'rm -f "$renewing"; end_turn' EXIT
if ! wait_until 60 "the other control planes to be healthy" others_healthy; then postpone "another control plane is not healthy"; fi

exec 9<"$KUBEONE_STATE"
flock -w 10 9
if run_is 'WORKING|WAITING'; then postpone "a run has the cluster's lock"; fi
touch "$renewing"
exec 9<&-
if [[ -s $rotation/state ]] && ! grep -qE ' (trusted|switched)$' "$rotation/state"; then postpone "a phase of a rotation is incomplete"; fi

renew_certificates "$soon"
