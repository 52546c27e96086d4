#!/usr/bin/env bash
# Purpose: remove all cluster state from this host, in any condition. Continued by network.sh and files.sh.
# Inputs:  CLUSTER       the cluster that the host must belong to, if it belongs to any
#          ETCD_MEMBER   remove: remove this host's etcd member first; leave: skip the removal
#          NODE_KNOWN    true: the API lists the host as a node; otherwise only the marker file proves ownership
#          API_GOES_ON   true: other API servers remain, so this one shuts down gracefully first
#          API_ENDPOINT  HOST:PORT, which must respond without this host; optional
#          POD_SUBNETS   the cluster's pod subnets, separated by spaces
#          BINARIES      remove: also remove packages, binaries and repositories; or keep
# Family:  remove_packages <package…>   removes the installed packages and their repository files
#          CERTIFICATE_FOLDER, CERTIFICATE_SUFFIX, CERTIFICATE_UPDATE, PACKAGE_PROXY_FILE,
#          KUBERNETES_REPOSITORY_FILE, CONTAINERD_REPOSITORY_FILE; all empty on an unsupported OS
# Effect:  no process, container, mount, interface, rule, unit or file of the cluster remains; the original firewall,
#          SELinux mode, swap and pre-existing files are restored

if [[ -s $KUBEONE_STATE/cluster && $(<"$KUBEONE_STATE/cluster") != "$CLUSTER" ]]; then
  fail "the host belongs to cluster $(<"$KUBEONE_STATE/cluster")" "remove it from this manifest"
fi

# ---- Ownership: never destroy an unmarked cluster. The marker is removed last, so a host without it was already reset or never
# belonged to the cluster.
marked=false
if [[ -s $KUBEONE_STATE/cluster || $NODE_KNOWN == true ]]; then marked=true; fi
if [[ $marked == false ]] && { [[ -e /etc/kubernetes/admin.conf || -e /etc/kubernetes/kubelet.conf ]] ||
  has_control_plane || holds /var/lib/etcd; }; then
  fail "the host belongs to a Kubernetes cluster that kubeone did not create" "remove the host from this manifest, or run kubeadm reset on it"
fi

# ---- Leave a cluster that keeps running. Nothing is deleted before, so the host returns to service if that fails. kubeadm removes
# a member that is not running.
member=$ETCD_MEMBER
if [[ ${API_GOES_ON:-false} == true && -e /etc/kubernetes/manifests/etcd.yaml ]]; then
  trap return_to_service EXIT
  stop_serving
  if [[ $member == remove ]] && own_id=$(etcd_status member_id 2>/dev/null); then
    leave_etcd "$own_id"
    member=removed
  fi
  trap - EXIT
fi

spare_others_in_etcd

# ---- Save unmanaged files in /etc/kubernetes: kubeadm empties the pki directory, and the rest is deleted later.
spared=$KUBEONE_STATE/others
keep_others() {
  local path name
  for path in /etc/kubernetes/* /etc/kubernetes/pki/*; do
    name=${path#/etc/kubernetes/}
    case $name in
      admin.conf | super-admin.conf | kubelet.conf | bootstrap-kubelet.conf | controller-manager.conf | scheduler.conf) ;;
      manifests | pki | tmp | kubeone | kubelet.conf.d | *.kubeone-new | '*' | 'pki/*') ;;
      pki/ca.crt | pki/ca.key | pki/sa.key | pki/sa.pub | pki/etcd | pki/kubeone) ;;
      pki/apiserver*.crt | pki/apiserver*.key | pki/front-proxy-*.crt | pki/front-proxy-*.key) ;;
      *)
        install -d -m 700 "$spared/${name%"${name##*/}"}"
        mv -T "$path" "$spared/$name"
        ;;
    esac
  done
}
give_others_back() {
  if [[ ! -d $spared ]]; then return 0; fi
  install -d -m 755 /etc/kubernetes
  cp -a "$spared/." /etc/kubernetes/
  chmod 755 /etc/kubernetes
  echo "kubeone: kept unmanaged files in /etc/kubernetes: $(cd "$spared" && find . -type f | sed 's|^[.]/||' | sort | paste -sd ' ' | cut -c 1-300)"
  rm -rf "$spared"
}
if [[ -s $KUBEONE_STATE/files ]]; then
  while read -r path _; do remove_file "$path" || true; done <"$KUBEONE_STATE/files"
  rm -rf "$KUBEONE_STATE"/files{,-before,-undone}
fi
keep_others
keep_static_pods "$spared/manifests"

# ---- Stop jobs left by an abandoned run, so that they do not interfere.
self=$(sed -n 's|^[0-9]*:[^:]*:.*/\(kubeone-[^/]*\.service\).*|\1|p' /proc/self/cgroup | head -1)
while read -r unit; do
  if [[ -n $self && $unit != "$self" ]]; then
    if said=$(timeout 120 systemctl stop "$unit" 2>&1); then
      changed "$unit stopped"
    elif [[ $(systemctl is-active "$unit" || true) != @(inactive|failed|unknown) ]]; then
      fail "could not stop the leftover job $unit: ${said:-timed out}" "stop it with systemctl kill --signal KILL $unit, then retry"
    fi
  fi
done < <(systemctl list-units --no-legend --plain --state=active,activating 'kubeone-*.service' | awk '{print $1}')

# ---- Keep containerd if another client, such as Docker, uses it.
others=
if has_control_plane && systemctl cat containerd >/dev/null 2>&1; then
  # kubeadm lists containers through it.
  systemctl start containerd || true
fi
if has ctr && systemctl is-active --quiet containerd; then
  others=$(ctr namespaces list -q 2>/dev/null | grep -vxE 'k8s\.io|default' || true)
  if [[ -n $(ctr -n default containers list -q 2>/dev/null || true) ]]; then others+="${others:+$'\n'}default"; fi
fi
# The Docker daemon may be stopped.
if [[ -z $others ]] && has dockerd; then others=docker; fi
if [[ -z $others && $marked == false && ! -e $CONTAINERD_REPOSITORY_FILE ]]; then
  others="an unknown client"
fi

# ---- kubeadm reset: the etcd member, static pods and containers
if has kubeadm && { [[ -e /etc/kubernetes/admin.conf || -e /etc/kubernetes/kubelet.conf ]] ||
  has_control_plane || holds /var/lib/kubelet || holds /var/lib/etcd; }; then
  arguments=(--force --cleanup-tmp-dir --cri-socket unix:///run/containerd/containerd.sock)
  skipped=
  if [[ $member != remove ]]; then skipped+=,remove-etcd-member; fi
  # That phase has the pod network release each pod, and plugins such as Calico's then wait for the API that it has just stopped.
  # The code below removes the same things, unless containerd keeps running.
  if has_control_plane && [[ ${API_GOES_ON:-false} != true && -z $others ]]; then skipped+=,cleanup-node; fi
  if [[ -n $skipped ]]; then arguments+=("--skip-phases=${skipped#,}"); fi
  if timeout 180 kubeadm reset "${arguments[@]}" </dev/null; then
    changed "kubeadm reset"
  else
    echo "kubeone: kubeadm reset exited with code $?; continuing the cleanup without it"
  fi
fi
if systemctl cat kubelet >/dev/null 2>&1; then
  systemctl disable --quiet --now kubelet || true
  systemctl reset-failed kubelet 2>/dev/null || true
fi
# Without the manifest, a retry does not try to remove the member again.
rm -f /etc/kubernetes/manifests/etcd.yaml

# ---- Stop containers through containerd if it responds, then through their cgroups.
if has ctr && systemctl is-active --quiet containerd; then
  for task in $(timeout 20 ctr -n k8s.io tasks list -q 2>/dev/null || true); do
    timeout 20 ctr -n k8s.io tasks kill --all --signal KILL "$task" >/dev/null 2>&1 || true
    timeout 20 ctr -n k8s.io tasks delete --force "$task" >/dev/null 2>&1 || true
  done
  for container in $(timeout 20 ctr -n k8s.io containers list -q 2>/dev/null || true); do
    timeout 20 ctr -n k8s.io containers delete "$container" >/dev/null 2>&1 || true
  done
fi
systemctl stop kubepods.slice kubelet.slice 2>/dev/null || true
while read -r shim; do
  kill -KILL "$shim" 2>/dev/null || true
done < <(pgrep -f 'containerd-shim.* -namespace k8s\.io' || true)
for group in /sys/fs/cgroup/kubepods.slice /sys/fs/cgroup/kubepods /sys/fs/cgroup/systemd/kubepods.slice; do
  if [[ -e $group/cgroup.kill ]]; then echo 1 >"$group/cgroup.kill" || true; fi
done
no_pods() { ! pgrep -f 'containerd-shim.* -namespace k8s\.io' >/dev/null; }
wait_until 20 "the last container to exit" no_pods

# ---- mounts
unmount_below /var/lib/kubelet
unmount_below /run/containerd/io.containerd.runtime.v2.task/k8s.io
unmount_below /run/containerd/io.containerd.grpc.v1.cri
for namespace in /run/netns/cni-*; do
  if [[ -e $namespace ]]; then
    umount -l "$namespace" 2>/dev/null || true
    rm -f "$namespace"
  fi
done
