#!/usr/bin/env bash
# Purpose: functions for the upgrade of a control plane on this host.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          FORCE                optional: who has let the upgrade pass kubeadm's health check Job
# Effect:  none by itself

manifests=/etc/kubernetes/manifests
started=$KUBEONE_STATE/upgrade-started
boot_rule=/etc/tmpfiles.d/kubeone-upgrade.conf

# An upgrade removes the old manifest before it installs the new one. Recover from a failure between the two.
restore_lost_manifests() {
  local component kept
  for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    if [[ -e $manifests/$component.yaml ]]; then continue; fi
    kept=$(find /etc/kubernetes/tmp -path "*kubeadm-backup-manifests*/$component.yaml" -printf '%T@ %p\n' 2>/dev/null | sort -n | tail -1 | cut -d' ' -f2- || true)
    if [[ -n $kept ]]; then
      cp "$kept" "/etc/kubernetes/$component.kubeone-new"
      mv "/etc/kubernetes/$component.kubeone-new" "$manifests/$component.yaml"
      changed "$component.yaml restored from its backup"
    fi
  done
  rm -f "$boot_rule"
}

# An interrupted attempt leaves the marker, which identifies a partially upgraded host.
mark_started() {
  if [[ -e $started ]]; then restore_lost_manifests; fi
  # The recorded files are now outdated and must never be restored.
  rm -rf "$KUBEONE_STATE/record"
  echo "$KUBERNETES_VERSION" >"$started"
}
mark_done() {
  forget_files etcd kube-apiserver kube-controller-manager kube-scheduler
  disinherit etcd kube-apiserver kube-controller-manager kube-scheduler kubeadm
  flush_node
  echo "$KUBERNETES_VERSION" >"$KUBEONE_STATE/upgraded"
  rm -f "$started"
}

version_of() { sed -nE 's/^ +(- )?image: *"?[^ "@]*:v?([^:/"@ ]+)("|@.*)?$/\2/p' "$manifests/$1.yaml" | head -1; }

control_plane_done() {
  local component
  if [[ -e $started ]]; then return 1; fi
  for component in kube-apiserver kube-controller-manager kube-scheduler; do
    if [[ $(version_of "$component") != "$KUBERNETES_VERSION" ]]; then return 1; fi
  done
}

# Prints the control plane nodes that are not Ready, one per line.
control_planes_not_ready() {
  kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=10s get nodes -l node-role.kubernetes.io/control-plane \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' |
    awk 'NF && $2 != "True" {print $1}'
}
control_planes_ready() {
  local names
  names=$(control_planes_not_ready) && [[ -z $names ]]
}

# kubeadm refuses to start while a control plane node is not Ready, which lasts a while after a restart or rollback.
await_control_planes() {
  local names
  if wait_until 180 "every control plane to be Ready" control_planes_ready; then return 0; fi
  names=$(control_planes_not_ready | tr '\n' ' ') || fail "the Kubernetes API is unavailable" "run systemctl status kubelet on this host, then retry"
  fail "control planes are not Ready: ${names% }" "run kubectl describe node, and journalctl -u kubelet on those hosts, then retry"
}

# kubeadm runs a preflight Job and waits only 15 seconds for it, which is too short on a busy cluster, for example after
# unpacking images. Retry for this many seconds.
job_patience=300

# name_runtime: kubeadm does not upgrade a node whose CRI socket annotation is wrong or missing, for example after the Node was
# deleted and registered again.
name_runtime() {
  local name=kubeadm.alpha.kubernetes.io/cri-socket node said
  local kubelet=(kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 20s)
  node=$("${kubelet[@]}" auth whoami -o 'jsonpath={.status.userInfo.username}' 2>/dev/null) || return 0
  node=${node#system:node:}
  said=$("${kubelet[@]}" get node "$node" -o "jsonpath={.metadata.annotations.${name//./\\.}}" 2>/dev/null) || return 0
  if [[ $said != *containerd* ]]; then
    "${kubelet[@]}" annotate --overwrite node "$node" "$name=unix:///run/containerd/containerd.sock" >/dev/null
    changed "annotation $name of node $node"
  fi
}

# failed_checks <log>: prints them on one line. A message may continue on the following lines.
failed_checks() {
  awk '/^[ \t]*\[ERROR [^]]+\]:/ {sub(/^[ \t]*\[ERROR /, ""); sub(/\]: */, ": "); printf "%s%s", (seen ? "; " : ""), $0; open = seen = 1; next}
    /^(\[preflight\]|error|To see the stack)/ {open = 0}
    open && NF {sub(/^[ \t]+/, ""); printf " %s", $0}' "$1"
}

# job_events: prints how far the newest pod of kubeadm's Job got. kubeadm deletes the Job, but its events stay.
job_events() {
  local events
  events=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=10s -n kube-system get events --sort-by=.metadata.creationTimestamp \
    -o 'jsonpath={range .items[*]}{.involvedObject.name} {.message}{"\n"}{end}' 2>/dev/null |
    sed -n 's/^upgrade-health-check[^ ]* //p' | tail -3 | paste -sd ';' | cut -c 1-600) || true
  echo "its last events: ${events:-none could be read}"
}

# upgrade <kubeadm arguments…>: kubeadm waits for each component and rolls back if one does not start. It keeps the plugins of a
# Corefile that it does not know, and the plan has named them.
upgrade() {
  local log checks cause began=$SECONDS ignored=CoreDNSUnsupportedPlugins${FORCE:+,CreateJob}
  log=$(mktemp)
  name_runtime
  until kubeadm upgrade "$@" "--ignore-preflight-errors=$(spared_checks)" "--ignore-preflight-errors=$ignored" 2>&1 | tee "$log"; do
    # The last line only reports that checks failed. The failed checks are listed above it.
    checks=$(failed_checks "$log")
    if [[ ! $checks =~ ^CreateJob:\ [^\;]*did\ not\ complete\ in[^\;]*$ ]]; then upgrade_failed "$log" "$checks"; fi
    cause=$(job_events)
    if ((SECONDS - began >= job_patience)); then
      rm -f "$log"
      fail --decision "kubeadm's health check Job did not complete within its 15 s in $((SECONDS - began)) s of attempts; $cause" \
        "find out why its pod is slow and retry, or skip this check: kubeone-client force $(cat "$KUBEONE_STATE/cluster")"
    fi
    echo "kubeone: still waiting for kubeadm's health check Job, which has 15 s to complete; $cause"
  done
  rm -f "$log"
}

# Saves user changes to CoreDNS and kube-proxy, one file each, until they are restored. kubeadm replaces both when the last
# control plane node is upgraded. A retry that finds an object already replaced keeps the earlier file.
changes=$KUBEONE_STATE/changed-by-others
keep_changes() {
  local name fields
  if [[ ! -v CHANGED_BY_OTHERS && ! -d $changes ]]; then
    fail "the Kubernetes API is unavailable, so the upgrade would lose user changes to CoreDNS and kube-proxy" "retry when the API is available"
  fi
  install -d -m 700 "$changes"
  while read -r name fields; do
    if [[ -z $name ]]; then continue; fi
    printf '%s' "$fields" >"$changes/$name.new"
    mv "$changes/$name.new" "$changes/$name.json"
  done <<<"${CHANGED_BY_OTHERS:-}"
}

give_back_changes() {
  local file said
  for file in "$changes"/*.json; do
    if [[ ! -e $file ]]; then continue; fi
    if ! said=$(kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=60s apply --server-side --force-conflicts -f "$file" 2>&1); then
      fail "could not restore user changes to $(basename "$file" .json): $(tail -1 <<<"$said")" \
        "fix $file on this host, or delete it to discard the changes, then retry"
    fi
    echo "$said: user changes restored"
    rm -f "$file"
  done
  rm -rf "$changes"
}

upgrade_failed() { # <log> <failed checks>
  local failed answers
  failed=$(grep -vE '^\s*$|--v=5|stack trace' "$1" | tail -1)
  if [[ -n $2 ]]; then
    rm -f "$1"
    fail --decision "kubeadm's preflight checks failed: $2" "fix the cause, then retry"
  fi
  if grep -q 'tried to recover everything into the earlier state' "$1"; then
    rm -f "$1"
    put_files_back kube-apiserver kube-controller-manager kube-scheduler
    if await_restarted_api 120; then answers="which is responding"; else answers="which is not responding yet"; fi
    fail --decision "the new control plane did not start; kubeadm rolled back to the previous one (API server $(version_of kube-apiserver)), $answers: $(sed -E 's/^.*error( execution phase [a-z/-]+)?:? *//' <<<"$failed")" \
      "check the pod logs in /var/log/pods on the host, fix the cause, then retry"
  fi
  rm -f "$1"
  fail "kubeadm upgrade failed: $failed" "fix the cause, then retry"
}
