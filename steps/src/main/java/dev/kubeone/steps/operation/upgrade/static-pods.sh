#!/usr/bin/env bash
# Purpose: functions that replace all control plane static pods of this host together. See decision 33.
# Inputs:  KUBERNETES_VERSION   without a leading v
# Effect:  none by itself

rendered=$KUBEONE_STATE/upgrade-manifests
# kubeadm keeps its backups here, under the same names.
backups=/etc/kubernetes/tmp
boot_rule=/etc/tmpfiles.d/kubeone-upgrade.conf
# kubeadm's limit for a control plane component.
start_patience=240

admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s "$@"; }

# render_static_pods <node>: renders the manifests from the same sources as "kubeadm upgrade": the cluster's configuration,
# the node's name and the endpoint in the API server's annotation.
render_static_pods() {
  local cluster endpoint address phase
  cluster=$(admin -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
  endpoint=$(sed -nE "s/^ *kubeadm.kubernetes.io\/kube-apiserver.advertise-address.endpoint: *['\"]?([^'\"]*).*/\1/p" "$manifests/kube-apiserver.yaml")
  if [[ -z $endpoint ]]; then
    fail --decision "$manifests/kube-apiserver.yaml lacks kubeadm's advertise-address.endpoint annotation" "restore the annotation, then retry"
  fi
  address=${endpoint%:*}
  rm -rf "$rendered"
  install -d -m 700 "$rendered"
  cat >"$rendered/kubeadm.conf" <<YAML
$(grep '^apiVersion:' <<<"$cluster")
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: "${address//[][]/}", bindPort: ${endpoint##*:}}
nodeRegistration: {name: "$1", criSocket: "unix:///run/containerd/containerd.sock"}
---
$(grep -v '^kubernetesVersion:' <<<"$cluster")
kubernetesVersion: v$KUBERNETES_VERSION
YAML
  for phase in "control-plane all" "etcd local"; do
    # shellcheck disable=SC2086 # the phase has two words
    KUBEADM_INIT_DRYRUN_DIR=$rendered kubeadm init phase $phase --config "$rendered/kubeadm.conf" --dry-run >/dev/null
  done
  # Depending on the release, kubeadm writes to a subdirectory.
  find "$rendered" -mindepth 2 -name '*.yaml' -exec mv -t "$rendered" {} +
}

# refuse_older_etcd: keeps the running etcd if the new release's is older, as kubeadm does.
refuse_older_etcd() {
  local running wanted
  if [[ ! -e $manifests/etcd.yaml || ! -e $rendered/etcd.yaml ]]; then return 0; fi
  running=$(version_of etcd)
  wanted=$(manifests=$rendered version_of etcd)
  if ! printf '%s\n' "${running%%-*}" "${wanted%%-*}" | sort -VC; then
    echo "etcd $running is newer than this release's $wanted and is kept"
    cp -p "$manifests/etcd.yaml" "$rendered/etcd.yaml"
  fi
}

# place <directory> <component…>: installs the manifests atomically. The kubelet ignores names that start with a dot.
place() {
  local from=$1 component
  for component in "${@:2}"; do
    install -m 600 "$from/$component.yaml" "$manifests/.$component.new"
    sync "$manifests/.$component.new"
    mv "$manifests/.$component.new" "$manifests/$component.yaml"
  done
}

# no_sandbox <component…>: whether the kubelet has stopped the pods. A sandbox is the last part of a pod that stops.
no_sandbox() {
  local component id tasks
  tasks=$(ctr -n k8s.io tasks list -q) || return 1
  for component in "$@"; do
    for id in $(ctr -n k8s.io containers list -q "labels.\"io.kubernetes.pod.name\"==\"$component-$node\",labels.\"io.kubernetes.pod.namespace\"==kube-system"); do
      if [[ $tasks == *"$id"* ]]; then return 1; fi
    done
  done
}

# stop_static_pods <component…>: a new manifest starts at once only if the kubelet has finished with the old pod. Otherwise it
# waits for a back-off of 10 to 15 seconds, which is also all that a timeout here costs.
stop_static_pods() {
  local component
  if [[ " $* " == *" etcd "* ]]; then hand_over_leadership; fi
  if [[ " $* " == *" kube-apiserver "* ]] && depends_on_own_member; then
    rm "$manifests/kube-apiserver.yaml"
    wait_until 45 "the API server to stop" no_sandbox kube-apiserver || true
  fi
  for component in "$@"; do rm -f "$manifests/$component.yaml"; done
  wait_until 45 "$* to stop" no_sandbox "$@" || return 0
  # The kubelet sees container states up to two seconds late.
  sleep 2
}

# first_unhealthy <component…>: waits for the components, and prints the first one that does not become healthy.
first_unhealthy() {
  local component deadline=$((SECONDS + start_patience))
  for component in "$@"; do
    if ! wait_until $((deadline - SECONDS)) "$component to be healthy" healthy "$component"; then
      echo "$component"
      return
    fi
  done
}

# Whether the API shows the new pods. kubeadm upgrades CoreDNS and kube-proxy only if it shows one API server image.
mirrored() {
  [[ $(admin -n kube-system get pod "kube-apiserver-$node" -o 'jsonpath={.spec.containers[0].image}') == *":v$KUBERNETES_VERSION"* ]]
}

etcd_responds() { curl -s --noproxy '*' --max-time 3 -o /dev/null http://127.0.0.1:2381/metrics; }

# roll_back_etcd <backup of the manifests> <backup of the data>: the copy lacks the writes that the member has acknowledged
# since, so it is used only if the previous release cannot open the current data.
roll_back_etcd() {
  local data
  place "$1" etcd
  data=$(flag_of etcd data-dir /var/lib/etcd)
  if wait_until 90 "the previous etcd" etcd_responds; then return 0; fi
  stop_static_pods etcd
  mv "$data/member" "$2/member-of-failed-upgrade"
  cp -a "$2/member" "$data/"
  place "$1" etcd
  echo "etcd's data was restored from $2"
}

# roll_back <component that failed> <backup of the manifests> <backup of the data> <replaced component…>: like kubeadm, keeps a
# healthy new etcd, because its cluster may have switched to the new version.
roll_back() {
  local failed=$1 old=$2 data=$3 why component others=() answers="which is responding"
  why=$(last_error "$failed")
  for component in "${@:4}"; do
    if [[ $component != etcd ]]; then others+=("$component"); fi
  done
  if [[ $failed == etcd ]]; then stop_static_pods "${@:4}"; else stop_static_pods "${others[@]}"; fi
  place "$old" "${others[@]}"
  if [[ $failed == etcd && -e $old/etcd.yaml ]]; then roll_back_etcd "$old" "$data"; fi
  wait_until 120 "the old API server" own_api || answers="which is not responding yet"
  fail --decision "the new control plane did not start and was rolled back to the previous one (API server $(version_of kube-apiserver)), $answers: $failed is not healthy${why:+: $why}" \
    "check the pod logs in /var/log/pods on the host, fix the cause, then retry"
}

# guard_manifests <backup of the manifests>: restores missing manifests when this script exits or the host boots.
guard_manifests() {
  local file
  install -d -m 755 "${boot_rule%/*}"
  for file in "$1"/*.yaml; do echo "C $manifests/${file##*/} - - - - $file"; done >"$boot_rule"
  sync "$boot_rule" "${boot_rule%/*}" "$1" "$1"/*.yaml
  trap 'restore_lost_manifests && rm -f "$boot_rule"' EXIT
}

# replace_static_pods: does the work of kubeadm's control-plane phase.
replace_static_pods() {
  local node stamp old data component present=() replaced=() failed
  node=$(node_name) || fail "could not read this host's node name from the Kubernetes API" "run systemctl status kubelet on this host, then retry"
  render_static_pods "$node"
  refuse_older_etcd
  for component in "${control_plane[@]}"; do
    if [[ ! -e $manifests/$component.yaml ]]; then continue; fi
    if [[ ! -s $rendered/$component.yaml ]]; then
      fail --decision "kubeadm did not render a manifest for $component" "set upgrade.controlPlane: kubeadm in the manifest, cancel this run, then start a new one"
    fi
    present+=("$component")
    if ! cmp -s "$manifests/$component.yaml" "$rendered/$component.yaml"; then replaced+=("$component"); fi
  done
  if ((${#replaced[@]})); then
    if [[ ${present[0]} == etcd ]] && ! wait_until 60 "etcd to be healthy" healthy etcd && [[ ! -v resumed ]]; then
      fail "etcd on this host is not healthy: $(last_error etcd)" "run kubeone-client etcd status, fix the cause, then retry"
    fi
    kubeadm certs renew all --config "$rendered/kubeadm.conf" >/dev/null
    stamp=$(date +%Y-%m-%d-%H-%M-%S)
    old=$backups/kubeadm-backup-manifests-$stamp
    data=$backups/kubeadm-backup-etcd-$stamp/etcd
    install -d -m 700 "$old"
    for component in "${replaced[@]}"; do cp "$manifests/$component.yaml" "$old/"; done
    guard_manifests "$old"
    set -- "$(flag_of etcd data-dir /var/lib/etcd)"
    echo "stopping ${replaced[*]}"
    stop_static_pods "${replaced[@]}"
    if [[ ${replaced[0]} == etcd ]]; then
      install -d -m 700 "$data"
      cp -a --reflink=auto "$1/member" "$data/"
    fi
    place "$rendered" "${replaced[@]}"
    echo "starting ${replaced[*]}"
  fi
}
