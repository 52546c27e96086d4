#!/usr/bin/env bash
# Purpose: functions that are prepended to every step's script.
# Inputs:  none
# Effect:  none by itself; prints "kubeone: changed <what>" for each change, so that a run can report its changes
set -euo pipefail
export LC_ALL=C DEBIAN_FRONTEND=noninteractive
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin
readonly KUBEONE_STATE=/var/lib/kubeone

if [[ -r /etc/kubeone/proxy-env ]]; then
  set -a
  # shellcheck source=/dev/null
  . /etc/kubeone/proxy-env
  set +a
fi

changed() { echo "kubeone: changed $*"; }

# fail [--decision] <why> <next action>: fails the step with a cause and a next action for the operator. With --decision, the
# step is not retried automatically.
fail() {
  local kind=
  if [[ $1 == --decision ]]; then
    kind="[decision] "
    shift
  fi
  printf 'kubeone: failed %s%s\nkubeone: next %s\n' "$kind" "$1" "$2" >&2
  exit 1
}

# write_file <path> <mode> <content> [as-it-is]: writes the file only if it differs, and succeeds if it did. "@@NAME@@" in the
# content is replaced by the secret variable NAME. For such files, the template is stored, so that an observer can compare
# it and the secrets separately.
write_file() {
  local path=$1 mode=$2 content=$3 template=$3 name record
  while [[ ${4:-} != as-it-is && $content =~ @@([A-Z0-9_]+)@@ ]]; do
    name=${BASH_REMATCH[1]}
    content=${content//"@@$name@@"/"${!name}"}
  done
  # Explicit exits: errexit is off inside a function that is called as a condition.
  if [[ $content != "$template" ]]; then
    record=$KUBEONE_STATE/templates/$(sha256sum <<<"$path" | cut -d' ' -f1)
    install -d -m 700 "${record%/*}" && printf '%s' "$template" >"$record.text" || exit 1
    echo "$(sha256sum <"$record.text" | cut -d' ' -f1) $(printf '%s' "$content" | sha256sum | cut -d' ' -f1)" >"$record" || exit 1
  fi
  if [[ -f $path && $(stat -c %a "$path") == "${mode#0}" ]] && printf '%s' "$content" | cmp -s - "$path"; then return 1; fi
  install -d -m 755 "${path%/*}" || exit 1
  (umask 077 && printf '%s' "$content" >"$path.kubeone-new") || exit 1
  chmod "$mode" "$path.kubeone-new" || exit 1
  sync "$path.kubeone-new" || exit 1
  mv -f "$path.kubeone-new" "$path" || exit 1
  changed "$path"
}

# write_api_server_files: writes the files that the API server flags reference. They must exist before it starts.
# Inputs: AUDIT_POLICY, ADMISSION_CONFIG, EVENT_RATE_LIMIT, POD_NODE_SELECTOR   optional file contents
#         API_SERVER_FILE_<n>, API_SERVER_FILE_<n>__PATH   content and path of each additional file
write_api_server_files() {
  local folder=/etc/kubernetes/kubeone n=0 content path
  write_wanted "$folder/audit-policy.yaml" "${AUDIT_POLICY:-}"
  write_wanted "$folder/admission/event-rate-limit.yaml" "${EVENT_RATE_LIMIT:-}"
  write_wanted "$folder/admission/pod-node-selector.yaml" "${POD_NODE_SELECTOR:-}"
  write_wanted "$folder/admission/config.yaml" "${ADMISSION_CONFIG:-}"
  while content=API_SERVER_FILE_$n path=API_SERVER_FILE_${n}__PATH && [[ -n ${!path:-} ]]; do
    write_wanted "${!path}" "${!content}"
    n=$((n + 1))
  done
}
write_wanted() {
  if [[ -z $2 ]]; then return 0; fi
  api_server_files+=("$1")
  write_file "$1" 0600 "$2" as-it-is || true
}
api_server_files=()

# spare_kube_system: exempts kube-system from the default PodNodeSelector, which could keep system pods from starting.
spare_kube_system() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf) selector=scheduler.alpha.kubernetes.io/node-selector
  if [[ -z ${POD_NODE_SELECTOR:-} ]]; then return 0; fi
  if [[ $("${kubectl[@]}" get namespace kube-system -o jsonpath='{.metadata.annotations}') == *"$selector"* ]]; then return 0; fi
  "${kubectl[@]}" annotate namespace kube-system "$selector=" >/dev/null
  # Recreate pending pods that already have a selector. Static pods do not depend on the scheduler.
  "${kubectl[@]}" -n kube-system delete pods --field-selector status.phase=Pending --wait=false >/dev/null
  changed "kube-system exempted from node selectors"
}

# flush_node: call it before writing a marker with which a retry skips the work. kubeadm does not sync its files.
flush_node() { sync -f /etc/kubernetes /var/lib/kubelet; }

# remove_file <path>: succeeds if the file existed.
remove_file() {
  if [[ ! -e $1 && ! -L $1 ]]; then return 1; fi
  rm -f "$1" || exit 1
  changed "$1 removed"
}

# wait_until <seconds> <description> <command…>: retries the command every $interval seconds. The worker diagnoses the host during a long wait.
wait_until() {
  local deadline=$((SECONDS + $1)) long=$((SECONDS + 15)) what=$2 reported=
  shift 2
  until "$@" >/dev/null 2>&1; do
    if ((SECONDS >= deadline)); then
      echo "kubeone: timed out waiting for $what" >&2
      return 1
    fi
    if [[ -z $reported ]] && ((SECONDS >= long)); then
      reported=1
      echo "kubeone: still waiting for $what" >&2
    fi
    sleep "${interval:-0.3}"
  done
  if [[ -n $reported ]]; then echo "kubeone: finished waiting for $what" >&2; fi
}

# only_waits: marks this job as idle until works_again. A host observation ignores an idle job, so another run can start.
only_waits() { touch "${0%/*}/waits"; }
works_again() { rm -f "${0%/*}/waits"; }

# remember <what> <value>: records a change to user-managed state for a reset to revert. See operation/reset/ResetHost.sh.
remember() {
  install -d -m 700 "$KUBEONE_STATE" || exit 1
  if ! grep -qsxF -- "$1 $2" "$KUBEONE_STATE/put-back"; then echo "$1 $2" >>"$KUBEONE_STATE/put-back" || exit 1; fi
}

# remembered <what>: prints the recorded values, one per line
remembered() { sed -n "s/^$1 //p" "$KUBEONE_STATE/put-back" 2>/dev/null || true; }

# forget <what> <value>: removes the record of a change that has been reverted
forget() {
  grep -vxF -- "$1 $2" "$KUBEONE_STATE/put-back" >"$KUBEONE_STATE/put-back.new" || true
  mv -f "$KUBEONE_STATE/put-back.new" "$KUBEONE_STATE/put-back"
}

# supersede <path…>: removes those of the files that an adoption took over from KubeOne. See adoption/InheritSettings.sh.
supersede() {
  local path
  for path in "$@"; do
    if grep -qsxF -e "file $path" -e "source $path" "$KUBEONE_STATE/inherited"; then
      rm -f "$KUBEONE_STATE/record/files$path"
      remove_file "$path" || true
    fi
  done
}

# request_serving_certificate: makes the kubelet get its serving certificate from the cluster CA when it next starts.
request_serving_certificate() {
  write_file /etc/kubernetes/kubelet.conf.d/05-kubeone-serving.conf 0600 \
    $'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nserverTLSBootstrap: true\n' || true
}

# unit_off <unit>: stops and disables the unit until a reset
unit_off() {
  if systemctl is-enabled --quiet "$1" 2>/dev/null || systemctl is-active --quiet "$1"; then
    remember unit "$1"
    systemctl disable --quiet --now "$1"
    changed "$1 disabled"
  fi
}

# spare_others_in_etcd: fails if the etcd directory contains other files, because kubeadm reset empties it.
spare_others_in_etcd() {
  local others
  others=$(find /var/lib/etcd/ -mindepth 1 -maxdepth 1 ! -name member ! -name lost+found 2>/dev/null | paste -sd ' ' || true)
  if [[ -n $others ]]; then
    fail --decision "$others would be deleted because kubeadm empties that directory when it resets a host" "move it elsewhere, then retry"
  fi
}

# spared_checks: prints the kubeadm preflight checks that are false positives on this host, separated by commas
spared_checks() {
  local checks=
  # A dedicated disk may have a lost+found directory, which etcd ignores.
  if [[ -d /var/lib/etcd/lost+found ]]; then checks+=,DirAvailable--var-lib-etcd; fi
  # From 1.35 on, this check fails on cgroup v1 (KEP-5573). The plan has a warning, and the kubelet has failCgroupV1: false.
  if [[ ! -e /sys/fs/cgroup/cgroup.controllers && $(kubeadm version -o short) > v1.35 ]]; then checks+=,SystemVerification; fi
  echo "${checks#,}"
}

# unit_does <start|restart> <unit>: fails with the unit's last log line, because systemctl only refers to the journal
unit_does() {
  systemctl "$1" "$2" ||
    fail "$2 failed to start: $(journalctl -n 1 -o cat "_SYSTEMD_UNIT=$2.service" | cut -c 1-400 | paste -sd ' ')" \
      "fix the error on the host (journalctl -u $2; systemctl cat $2 shows its drop-ins), then retry"
}

# unit_on <unit>: enables and starts the unit.
unit_on() {
  if [[ /etc/systemd/system/$1.service -ef /dev/null ]]; then
    systemctl unmask --quiet "$1"
    changed "$1 unmasked"
  fi
  if ! systemctl is-enabled --quiet "$1" 2>/dev/null; then
    systemctl enable --quiet "$1"
    changed "$1 enabled"
  fi
  if ! systemctl is-active --quiet "$1"; then
    unit_does start "$1"
    changed "$1 started"
  fi
}
