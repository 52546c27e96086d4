#!/usr/bin/env bash
# Purpose: functions that replace all control plane static pods of this host together. See decision 33.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          NODE                 the name of this host's node
# Effect:  none by itself

own_node=${NODE:-}
rendered=$KUBEONE_STATE/upgrade-manifests
# Next to kubeadm's own backups, where restore_lost_manifests finds them.
old_manifests=/etc/kubernetes/tmp/kubeadm-backup-manifests-before-v$KUBERNETES_VERSION
old_data=/etc/kubernetes/tmp/kubeadm-backup-etcd-before-v$KUBERNETES_VERSION/etcd
# kubeadm's limit for a control plane component.
start_patience=240

admin() { kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=20s "$@"; }

# render_static_pods: renders the manifests from the same sources as "kubeadm upgrade": the cluster's configuration,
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
nodeRegistration: {name: "$own_node", criSocket: "unix:///run/containerd/containerd.sock"}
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

# keep_newer_etcd: keeps the running etcd if the new release's is older, as kubeadm does.
keep_newer_etcd() {
  local running wanted
  if [[ ! -e $manifests/etcd.yaml || ! -e $rendered/etcd.yaml ]]; then return 0; fi
  running=$(version_of etcd)
  wanted=$(manifests=$rendered version_of etcd)
  if ! printf '%s\n' "${running%%-*}" "${wanted%%-*}" | sort -VC; then
    echo "etcd $running is newer than this release's $wanted and is kept"
    cp -p "$manifests/etcd.yaml" "$rendered/etcd.yaml"
  fi
}

changes_version() { [[ $(version_of "$1") != "$(manifests=$rendered version_of "$1")" ]]; }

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
    for id in $(ctr -n k8s.io containers list -q "labels.\"io.kubernetes.pod.name\"==\"$component-$own_node\",labels.\"io.kubernetes.pod.namespace\"==kube-system"); do
      if [[ $tasks == *"$id"* ]]; then return 1; fi
    done
  done
}

# await_stopped <component…>: a new manifest starts at once only if the kubelet has finished with the old pod. Otherwise it
# waits for a back-off of 10 to 15 seconds, which is also all that a timeout here costs.
await_stopped() {
  wait_until 45 "$* to stop" no_sandbox "$@" || return 0
  # The kubelet sees container states up to two seconds late.
  sleep 2
}

# spares_own_member <directory>: whether that API server uses at least three etcd members, so that it works without the local one.
spares_own_member() { grep -qs -- '--etcd-servers=.*,.*,' "$1/kube-apiserver.yaml"; }

# remove_manifests <component…>: an API server that needs the local etcd member finishes its requests first.
remove_manifests() {
  local component
  if [[ " $* " == *" etcd "* ]]; then hand_over_leadership; fi
  if [[ " $* " == *" etcd "*"kube-apiserver "* ]] && ! spares_own_member "$manifests"; then
    rm -f "$manifests/kube-apiserver.yaml"
    wait_until 45 "the API server to stop" no_sandbox kube-apiserver || true
  fi
  for component in "$@"; do rm -f "$manifests/$component.yaml"; done
}

stop_static_pods() {
  remove_manifests "$@"
  await_stopped "$@"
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
  [[ $(admin -n kube-system get pod "kube-apiserver-$own_node" -o 'jsonpath={.spec.containers[0].image}') == *":v$KUBERNETES_VERSION"* ]]
}

etcd_responds() { curl -s --noproxy '*' --max-time 3 -o /dev/null http://127.0.0.1:2381/metrics; }

# roll_back_etcd: the copy lacks the writes that the member has acknowledged since, so it is used only if the previous release
# cannot open the current data.
roll_back_etcd() {
  place "$old_manifests" etcd
  if wait_until 90 "the previous etcd" etcd_responds || [[ ! -d $old_data/member ]]; then return 0; fi
  stop_static_pods etcd
  rm -rf "$etcd_data/member.restored" "$old_data/member.failed"
  cp -a --reflink=auto "$old_data/member" "$etcd_data/member.restored"
  mv "$etcd_data/member" "$old_data/member.failed"
  mv "$etcd_data/member.restored" "$etcd_data/member"
  place "$old_manifests" etcd
  echo "etcd's data was restored from $old_data"
}

# roll_back <component that failed>: like kubeadm, keeps a healthy new etcd, whose cluster may have switched to the new version.
roll_back() {
  local why component others=() answers="which is responding"
  why=$(last_error "$1")
  for component in "${control_plane[@]:1}"; do
    if [[ -e $old_manifests/$component.yaml ]]; then others+=("$component"); fi
  done
  if [[ $1 == etcd && -e $old_manifests/etcd.yaml ]]; then
    stop_static_pods etcd "${others[@]}"
    roll_back_etcd
  else
    stop_static_pods "${others[@]}"
  fi
  place "$old_manifests" "${others[@]}"
  wait_until 120 "the old API server" own_api || answers="which is not responding yet"
  fail --decision "the new control plane did not start and was rolled back to the previous one (API server $(version_of kube-apiserver)), $answers: $1 is not healthy${why:+: $why}" \
    "check the pod logs in /var/log/pods on the host, fix the cause, then retry"
}

# back_up <component…>: keeps the backup of an interrupted attempt that has already installed the new version.
back_up() {
  local component
  install -d -m 700 "$old_manifests"
  for component in "$@"; do
    if [[ ! -e $old_manifests/$component.yaml ]] || changes_version "$component"; then
      install -m 600 "$manifests/$component.yaml" "$old_manifests/"
    fi
  done
}

# guard_manifests: restores missing manifests when this script exits or the host boots.
guard_manifests() {
  local file files
  mapfile -t files < <(find "$old_manifests" -name '*.yaml')
  install -d -m 755 "${boot_rule%/*}"
  {
    for file in "${files[@]}"; do echo "C! $manifests/${file##*/} - - - - $file"; done
    echo "r! $boot_rule"
  } >"$boot_rule"
  sync "$boot_rule" "${boot_rule%/*}" "$old_manifests" "${files[@]}"
  trap restore_lost_manifests EXIT
}

copy_etcd_data() {
  rm -rf "$old_data"
  install -d -m 700 "$old_data"
  cp -a --reflink=auto "$etcd_data/member" "$old_data/member.new"
  mv "$old_data/member.new" "$old_data/member"
}

# swap_with_etcd <other component…>: etcd takes the longest to stop. An API server that does not need it starts meanwhile.
swap_with_etcd() {
  local copy=false
  wait_until 60 "etcd to be healthy" healthy etcd ||
    fail "etcd on this host is not healthy: $(last_error etcd)" "run kubeone-client etcd status, fix the cause, then retry"
  if changes_version etcd; then copy=true; fi
  remove_manifests etcd "$@"
  if spares_own_member "$rendered"; then
    await_stopped "$@"
    place "$rendered" "$@"
    set --
  fi
  await_stopped etcd "$@"
  if [[ $copy == true ]]; then copy_etcd_data; fi
  place "$rendered" etcd "$@"
}

# swap <component…>
swap() {
  echo "replacing $*"
  if [[ $1 == etcd ]]; then
    swap_with_etcd "${@:2}"
  else
    stop_static_pods "$@"
    place "$rendered" "$@"
  fi
}

# replace_static_pods: does the work of the control-plane phase of "kubeadm upgrade".
replace_static_pods() {
  local component present=() replaced=() failed
  etcd_data=$(flag_of etcd data-dir /var/lib/etcd)
  render_static_pods
  keep_newer_etcd
  for component in "${control_plane[@]}"; do
    if [[ ! -e $manifests/$component.yaml ]]; then continue; fi
    if [[ ! -s $rendered/$component.yaml ]]; then
      fail --decision "kubeadm did not render a manifest for $component" \
        "cancel this run, set upgrade.controlPlane to kubeadm in the manifest, then run kubeone-client apply"
    fi
    present+=("$component")
    if ! cmp -s "$manifests/$component.yaml" "$rendered/$component.yaml"; then replaced+=("$component"); fi
  done
  back_up "${replaced[@]}"
  guard_manifests
  if ((${#replaced[@]})); then
    kubeadm certs renew all --config "$rendered/kubeadm.conf" >/dev/null
    swap "${replaced[@]}"
  fi
  failed=$(first_unhealthy "${present[@]}")
  if [[ -n $failed ]]; then roll_back "$failed"; fi
  echo "${present[*]} are healthy"
  wait_until 180 "the API to show the new API server" mirrored ||
    fail "the API does not show kube-apiserver-$own_node at $KUBERNETES_VERSION" "run journalctl -u kubelet on this host, then retry"
  rm -rf "$rendered"
}
