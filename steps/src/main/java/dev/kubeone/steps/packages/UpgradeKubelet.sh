#!/usr/bin/env bash
# Purpose: start the newly installed kubelet. Appended to the installation script.
# Inputs:  see the installation script
#          ENDS_STATIC_PODS   "true" if the new kubelet will recreate this host's static pods
# Effect:  restarts the kubelet unless it already runs this binary with this configuration; other pods keep running

runs_new_program() {
  local process
  process=$(systemctl show --property MainPID --value kubelet)
  [[ $process -gt 0 && $(readlink "/proc/$process/exe") != *"(deleted)" ]]
}

# The files that the kubelet reads at startup. read_all checks that none has changed since then.
reads=(/etc/kubernetes/kubelet.conf.d /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet
  /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d /usr/lib/systemd/system/kubelet.service.d)
read_all() {
  local since newer
  since=$(systemctl show --property ActiveEnterTimestamp --value kubelet)
  newer=$(find "${reads[@]}" -newermt "$since" -print -quit 2>/dev/null || true)
  [[ -n $since && -z $newer ]]
}
healthy() { [[ $(curl -s --noproxy '*' --max-time 2 http://127.0.0.1:10248/healthz) == ok ]]; }
restarts() { systemctl show --property NRestarts --value kubelet; }
ends_again() { (($(restarts) >= before + 3)); }
settled() { healthy || ends_again; }

systemctl daemon-reload
if runs_new_program && read_all && healthy; then
  echo "the kubelet is already running $KUBERNETES_VERSION with this configuration"
  exit 0
fi
# A kubelet of a different minor version computes different identities for the same static pods. It kills the unknown pods after
# one second and starts new ones. Stop them gracefully first: the API server reports not ready and keeps serving until load
# balancers notice, and it needs etcd until then.
if [[ ${ENDS_STATIC_PODS:-false} == true ]] && ! runs_new_program; then
  hand_over_leadership
  systemctl stop kubelet
  stop_processes kube-apiserver kube-controller-manager kube-scheduler
  stop_processes etcd
fi
if checkpoints_are_stale; then drop_checkpoints; fi
systemctl restart kubelet
before=$(restarts)
if ! wait_until 120 "the kubelet" settled || ! healthy; then
  why=$(kubelet_why)
  if ends_again; then
    fail --decision "the kubelet $KUBERNETES_VERSION keeps exiting${why:+: $why}" \
      "fix the error on the host (journalctl -u kubelet; its flags are in /etc/default/kubelet), then retry"
  fi
  fail "the kubelet $KUBERNETES_VERSION did not become healthy${why:+: $why}" "check its log: journalctl -u kubelet"
fi
changed "kubelet restarted"
