#!/usr/bin/env bash
# Purpose: functions with which a control plane leaves a cluster that keeps running.
# Inputs:  API_ENDPOINT   see ResetHost.sh
# Effect:  none by itself

no_api_server() { ! pgrep -x kube-apiserver >/dev/null; }
endpoint_ready() { [[ $(curl -ks --noproxy '*' --max-time 3 -o /dev/null -w '%{http_code}' "https://$API_ENDPOINT/readyz") =~ ^(200|401|403)$ ]]; }

# stop_serving: stops the API server gracefully, so that load balancers remove it and open requests finish. It needs its etcd
# member until then.
stop_serving() {
  local served=false
  if [[ -n ${API_ENDPOINT:-} ]]; then
    # After a failed attempt, this API server may still be starting.
    if wait_until 60 "the API endpoint" endpoint_ready; then served=true; fi
    hand_over_address "${API_ENDPOINT##*:}"
  fi
  if systemctl cat kubelet >/dev/null 2>&1; then systemctl stop kubelet; fi
  pkill -f '^kube-apiserver .*=/etc/kubernetes/' || true
  wait_until 120 "the API server to exit" no_api_server
  if [[ $served == true ]] && ! wait_until 30 "the API endpoint" endpoint_ready; then
    fail --decision "the API endpoint $API_ENDPOINT does not respond without this host, which therefore stays a control plane" \
      "add the control planes of the manifest to the load balancer or to the endpoint's DNS name, then retry"
  fi
}

# leave_etcd <own ID>: kubeadm only warns if it cannot remove the member, and deletes its data regardless. With two members, that
# costs the quorum.
leave_etcd() {
  local url status
  # A leader that is removed does not hand over, and writes are lost until the others notice.
  hand_over_leadership
  for url in $(ask_etcd /v3/cluster/member/list -f -d '{}' | json_strings clientURLs); do
    if status=$(ask_status "$url" 2>/dev/null) && [[ $(etcd_field member_id "$status") != "$1" ]]; then
      remove_member "$1" "$HOSTNAME" "$url"
      return
    fi
  done
  fail "no other etcd member responds, so this host stays a control plane" "check the members with kubeone-client etcd status, then retry"
}
