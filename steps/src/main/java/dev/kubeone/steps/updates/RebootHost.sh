#!/usr/bin/env bash
# Purpose: reboots the host once for a request. The reboot interrupts this job, which succeeds when it is started again.
# Inputs:  REQUEST         identifies the request
#          IF_REQUIRED     true to reboot only if an update needs that
#          CONTROL_PLANE   true to hand over the virtual IP and etcd's leadership first
#          ENDPOINT_PORT   the port of the API endpoint
# Effect:  the host has a new boot ID

# unhealthy_member: prints why etcd cannot spare this member, or nothing
unhealthy_member() {
  local members url
  members=$(ask_etcd /v3/cluster/member/list -f -d '{}' 2>&1) || { echo "this host's member does not respond: $members" && return; }
  for url in $(json_strings clientURLs <<<"$members"); do
    if [[ $(ask_member "$url/health" 2>&1) != *'"health":"true"'* ]]; then echo "the member at $url is not healthy" && return; fi
  done
}

etcd_whole() { [[ -z $(unhealthy_member) ]]; }

leave_service() {
  wait_until 120 "all etcd members" etcd_whole ||
    fail --decision "the host was not rebooted, because etcd could lose its quorum: $(unhealthy_member)" \
      "repair etcd (kubeone-client etcd status -m FILE), then retry"
  trap return_to_service EXIT
  hand_over_address "$ENDPOINT_PORT"
  systemctl stop kubelet
  stop_processes kube-apiserver kube-controller-manager kube-scheduler
  hand_over_leadership
  stop_processes etcd
}

if reboot_begun && [[ $(before_reboot boot) != "$(boot_id)" ]]; then
  changed "rebooted with kernel $(uname -r)"
  exit 0
fi
if [[ $IF_REQUIRED == true && -z $(reboot_reasons) ]]; then exit 0; fi

require_boot_files "the host was not rebooted"
record_boot
if [[ $CONTROL_PLANE == true ]]; then leave_service; fi
echo "kubeone: rebooting"
refusal=$(systemctl reboot 2>&1) ||
  fail --decision "systemd refused to reboot: ${refusal//$'\n'/ }" "check systemd-inhibit --list on the host, then retry"
# The shutdown terminates this job, so the sleep only limits the wait for it.
sleep 600
fail --decision "the host has not shut down ten minutes after systemctl reboot" "check systemctl list-jobs on the host, then retry"
