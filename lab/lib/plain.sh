#!/usr/bin/env bash
# Purpose: install or upgrade a cluster on lab hosts sequentially with plain kubeadm, as a performance baseline.
#          It is also a minimal example of the required steps.
# Usage:   plain.sh install | upgrade
# Inputs:  see settings.sh; LAB_PREFIX and LAB_FIRST as passed to "lab up 3 1"; LAB_KUBERNETES: the target
#          version (default 1.34.3); LAB_CONTROL_PLANES, LAB_WORKERS: if "lab up" was given other numbers. If the first control plane has
#          /root/kubeadm.yaml, kubeadm init uses it.
# Effect:  installs or upgrades the cluster and prints the duration of each phase. The kubeconfig is kept in the cache.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

prefix=${LAB_PREFIX:-}
version=v${LAB_KUBERNETES:-1.34.3}
endpoint=$subnet_prefix.${LAB_FIRST:-10}:6443
leader=${prefix}cp-1
containerd=containerd.io options=""
# A cluster of 1.30 has the containerd of its time. kubeadm's preflight checks need crictl in that release, and the mirror has none.
if [[ $version == v1.30.* ]]; then containerd='containerd.io=1.*' options=--skip-phases=preflight; fi
followers=() workers=()
for ((n = 2; n <= ${LAB_CONTROL_PLANES:-3}; n++)); do followers+=("${prefix}cp-$n"); done
for ((n = 1; n <= ${LAB_WORKERS:-1}; n++)); do workers+=("${prefix}w-$n"); done
hosts=("$leader" "${followers[@]}" "${workers[@]}")
folder=$cache/plain
admin=$folder/${prefix}admin.conf
log=$folder/${prefix}output.log
install -d -m 700 "$folder"
: >"$log"

root_on() { # HOST; the script on stdin
  "$lab/lib/hosts.sh" ssh "$1" sudo bash -seu -o pipefail
}

kubectl() {
  "$cache/release/$version/bin/linux/amd64/kubectl" --kubeconfig "$admin" "$@"
}

timed() { # TITLE COMMAND…
  local title=$1 start
  shift
  start=$(date +%s%3N)
  # Run in the background, because a condition would disable errexit inside the command.
  "$@" >>"$log" 2>&1 </dev/null &
  wait $! || die "$title failed; see $log"
  start=$(($(date +%s%3N) - start))
  printf '  %-28s %4d.%d s\n' "$title" $((start / 1000)) $((start / 100 % 10))
}

repository() { # HOST
  root_on "$1" <<SH
install -d -m 755 /etc/apt/keyrings
curl -fsSL https://pkgs.k8s.io/core:/stable:/${version%.*}/deb/Release.key | gpg --batch --yes --dearmor -o /etc/apt/keyrings/kubernetes.gpg
echo 'deb [signed-by=/etc/apt/keyrings/kubernetes.gpg] https://pkgs.k8s.io/core:/stable:/${version%.*}/deb/ /' >/etc/apt/sources.list.d/kubernetes.list
SH
}

packages() { # HOST
  repository "$1"
  root_on "$1" <<SH
export DEBIAN_FRONTEND=noninteractive
curl -fsSL https://download.docker.com/linux/debian/gpg | gpg --batch --yes --dearmor -o /etc/apt/keyrings/docker.gpg
echo 'deb [signed-by=/etc/apt/keyrings/docker.gpg] https://download.docker.com/linux/debian $suite stable' >/etc/apt/sources.list.d/docker.list
apt-get update -qq
printf 'overlay\nbr_netfilter\n' >/etc/modules-load.d/k8s.conf
modprobe overlay
modprobe br_netfilter
printf 'net.ipv4.ip_forward=1\nnet.bridge.bridge-nf-call-iptables=1\nfs.inotify.max_user_instances=8192\n' >/etc/sysctl.d/99-k8s.conf
sysctl -q --system
apt-get install -y -qq '$containerd' kubelet=${version#v}-1.1 kubeadm=${version#v}-1.1 kubectl=${version#v}-1.1
printf '%s\n' 'version = 3' '[plugins."io.containerd.cri.v1.images".pinned_images]' '  sandbox = "registry.k8s.io/pause:3.10.1"' \
  '[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]' '  runtime_type = "io.containerd.runc.v2"' \
  '[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]' '  SystemdCgroup = true' >/etc/containerd/config.toml
if [[ '$containerd' == *=1.* ]]; then
  containerd config default | sed 's/SystemdCgroup = false/SystemdCgroup = true/; s/pause:[0-9.]*/pause:3.9/' >/etc/containerd/config.toml
fi
systemctl restart containerd
systemctl enable -q --now kubelet
SH
}

packages_everywhere() {
  local host pids=() pid
  for host in "${hosts[@]}"; do
    packages "$host" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid"; done
}

init() {
  root_on "$leader" <<SH
if [[ -e /root/kubeadm.yaml ]]; then
  kubeadm init --config /root/kubeadm.yaml --upload-certs $options
else
  kubeadm init --kubernetes-version $version --control-plane-endpoint $endpoint --pod-network-cidr 10.244.0.0/16 --upload-certs $options
fi
SH
  (umask 077 && root_on "$leader" <<<'cat /etc/kubernetes/admin.conf' >"$admin")
}

network() {
  kubectl apply -f "$lab/addons/cni.yaml"
  kubectl wait --for=condition=Ready --timeout=180s "node/$leader"
  kubectl -n kube-system rollout status deployment/coredns --timeout=180s
}

join() { # HOST [control-plane]
  local command
  command=$(root_on "$leader" <<<'kubeadm token create --print-join-command')
  if [[ -n ${2:-} ]]; then
    command="$command --control-plane --certificate-key $(root_on "$leader" <<<'kubeadm init phase upload-certs --upload-certs' | tail -n 1)"
  fi
  root_on "$1" <<<"$command $options"
}

workload() {
  kubectl create deployment web --image docker.io/library/busybox:1.35 -- sh -c 'hostname >/www/index.html; exec httpd -f -h /www -p 8080'
  kubectl expose deployment web --port 80 --target-port 8080
  kubectl rollout status deployment/web --timeout=120s
  root_on "$leader" <<<"curl -fsS --retry 20 --retry-delay 1 --retry-all-errors -m 5 http://$(kubectl get service web -o jsonpath='{.spec.clusterIP}')/"
}

upgrade_host() { # HOST KUBEADM_COMMAND…
  local host=$1 number=${version#v}-1.1
  shift
  repository "$host"
  root_on "$host" <<SH
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq kubeadm=$number
# The script has no gates, so the previous host's API server may still be restarting.
$* || $*
SH
  kubectl drain "$host" --ignore-daemonsets --delete-emptydir-data --force --timeout=120s
  root_on "$host" <<SH
export DEBIAN_FRONTEND=noninteractive
apt-get install -y -qq kubelet=$number kubectl=$number
systemctl daemon-reload
systemctl restart kubelet
SH
  kubectl uncordon "$host"
  kubectl wait --for=jsonpath='{.status.nodeInfo.kubeletVersion}'="$version" --timeout=120s "node/$host"
  kubectl wait --for=condition=Ready --timeout=180s "node/$host"
}

install_cluster() {
  local host
  timed "packages on all hosts" packages_everywhere
  timed "kubeadm init" init
  timed "pod network, CoreDNS" network
  for host in "${followers[@]}"; do timed "join $host" join "$host" control-plane; done
  for host in "${workers[@]}"; do timed "join $host" join "$host"; done
  timed "all nodes Ready" kubectl wait --for=condition=Ready --timeout=180s node --all
  timed "workload, service" workload
}

upgrade_cluster() {
  local host
  timed "upgrade $leader" upgrade_host "$leader" kubeadm upgrade apply --yes "$version"
  for host in "${followers[@]}" "${workers[@]}"; do
    timed "upgrade $host" upgrade_host "$host" kubeadm upgrade node
  done
}

began=$(date +%s%3N)
case ${1:-} in
  install) install_cluster ;;
  upgrade) upgrade_cluster ;;
  *)
    sed -n '4p' "$0" >&2
    exit 2
    ;;
esac
printf 'TOTAL %d\n' $(($(date +%s%3N) - began))
