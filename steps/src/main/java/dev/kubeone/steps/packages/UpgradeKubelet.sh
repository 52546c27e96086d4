#!/usr/bin/env bash
# Purpose: let the kubelet that was installed run; appended to the script that installs it.
# Inputs:  those of the installing script
#          ENDS_STATIC_PODS   "true" where the new kubelet takes this host's static pods for other ones
# Effect:  kubelet restarted, unless it runs this program with this configuration already; pods that it does not take for other ones go on

# task <container>: the running task of a static pod's container, if there is one.
task() {
  local id
  for id in $(ctr -n k8s.io containers list -q "labels.\"io.kubernetes.container.name\"==$1,labels.\"io.kubernetes.pod.namespace\"==kube-system"); do
    ctr -n k8s.io tasks list | awk -v id="$id" '$1 == id && $3 == "RUNNING" {print $1}'
  done
}
ended() { [[ -z $(task "$1") ]]; }

# end <container> <seconds>: asks it to end, as its own kubelet would, and gives it time to.
end() {
  local id
  for id in $(task "$1"); do ctr -n k8s.io tasks kill --signal SIGTERM "$id" || true; done
  wait_until "$2" "$1 to end" ended "$1" || echo "kubeone: $1 did not end in time; the new kubelet ends it"
}

runs_new_program() {
  local process
  process=$(systemctl show --property MainPID --value kubelet)
  [[ $process -gt 0 && $(readlink "/proc/$process/exe") != *"(deleted)" ]]
}

# What the kubelet reads when it starts, and when it did.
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
  echo "the kubelet runs $KUBERNETES_VERSION with this configuration already"
  exit 0
fi
# A kubelet of another minor release computes other identities for the same static pods: it kills what it does not know
# after one second and starts its own. So they end before: the API server says that it is not ready, and goes on answering
# until balancers have seen it. It needs an etcd until then. One that knows no other member has its own end last; else
# they end side by side, for etcd takes seven seconds as well.
if [[ ${ENDS_STATIC_PODS:-false} == true ]] && ! runs_new_program; then
  systemctl stop kubelet
  if depends_on_own_member; then end kube-apiserver 30; fi
  for component in kube-apiserver kube-controller-manager kube-scheduler etcd; do end "$component" 30 & done
  wait
fi
systemctl restart kubelet
before=$(restarts)
if ! wait_until 120 "the kubelet" settled || ! healthy; then
  why=$(kubelet_why)
  if ends_again; then
    fail --decision "the kubelet $KUBERNETES_VERSION ends again and again${why:+: $why}" \
      "correct on the host what it names (journalctl -u kubelet; its flags are in /etc/default/kubelet), then retry"
  fi
  fail "the kubelet $KUBERNETES_VERSION does not become healthy${why:+: $why}" "look at its log: journalctl -u kubelet"
fi
changed "kubelet restarted"
