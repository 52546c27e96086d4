#!/usr/bin/env bash
# Purpose: functions that every step's script may use; put in front of it.
# Inputs:  none of its own
# Effect:  none by itself; prints "kubeone: changed <what>" for each change, so that a run can tell what it did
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

# fail [--decision] <why> <what next>: ends the step with what an operator must know and do. With --decision it is not
# tried again by itself: a person looks first.
fail() {
  local kind=
  if [[ $1 == --decision ]]; then
    kind="[decision] "
    shift
  fi
  printf 'kubeone: failed %s%s\nkubeone: next %s\n' "$kind" "$1" "$2" >&2
  exit 1
}

# write_file <path> <mode> <content> [as-it-is]: only where it differs; true if it was written.
# "@@NAME@@" in the content stands for the secret variable NAME. For such files the digest of the
# content without secrets is kept, so that an observer can compare without knowing them.
write_file() {
  local path=$1 mode=$2 content=$3 template=$3 name record
  while [[ ${4:-} != as-it-is && $content =~ @@([A-Z0-9_]+)@@ ]]; do
    name=${BASH_REMATCH[1]}
    content=${content//"@@$name@@"/"${!name}"}
  done
  if [[ -f $path && $(stat -c %a "$path") == "${mode#0}" ]] && printf '%s' "$content" | cmp -s - "$path"; then return 1; fi
  # Explicit exits: errexit is off inside a function that is called as a condition.
  install -d -m 755 "${path%/*}" || exit 1
  (umask 077 && printf '%s' "$content" >"$path.kubeone-new") || exit 1
  chmod "$mode" "$path.kubeone-new" || exit 1
  mv -f "$path.kubeone-new" "$path" || exit 1
  if [[ $content != "$template" ]]; then
    install -d -m 700 "$KUBEONE_STATE/templates" || exit 1
    record=$KUBEONE_STATE/templates/$(sha256sum <<<"$path" | cut -d' ' -f1)
    echo "$(printf '%s' "$template" | sha256sum | cut -d' ' -f1) $(sha256sum "$path" | cut -d' ' -f1)" >"$record" || exit 1
  fi
  changed "$path"
}

# write_api_server_files: what the API server's flags name must be on the host before the server starts.
# Inputs: AUDIT_POLICY, ADMISSION_CONFIG, EVENT_RATE_LIMIT, POD_NODE_SELECTOR; each the content of a file, where it is wanted
#         API_SERVER_FILE_<n>, API_SERVER_FILE_<n>__PATH   content of each further file, and where it belongs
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

# spare_kube_system: where pods get node selectors by namespace, a default must not keep the cluster's own from starting.
spare_kube_system() {
  local kubectl=(kubectl --kubeconfig /etc/kubernetes/admin.conf) selector=scheduler.alpha.kubernetes.io/node-selector
  if [[ -z ${POD_NODE_SELECTOR:-} ]]; then return 0; fi
  if [[ $("${kubectl[@]}" get namespace kube-system -o jsonpath='{.metadata.annotations}') == *"$selector"* ]]; then return 0; fi
  "${kubectl[@]}" annotate namespace kube-system "$selector=" >/dev/null
  # Those that got a selector before are recreated; static pods have no scheduler to wait for.
  "${kubectl[@]}" -n kube-system delete pods --field-selector status.phase=Pending --wait=false >/dev/null
  changed "kube-system spared from node selectors"
}

# remove_file <path>: true if it was there.
remove_file() {
  if [[ ! -e $1 && ! -L $1 ]]; then return 1; fi
  rm -f "$1" || exit 1
  changed "$1 removed"
}

# wait_until <seconds> <what is awaited> <command…>: tries the command until it succeeds.
wait_until() {
  local deadline=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    if ((SECONDS >= deadline)); then
      echo "kubeone: gave up waiting for $what" >&2
      return 1
    fi
    read -rt 0.3 <> <(:) || true
  done
}

# only_waits: from here on this job changes nothing, until works_again: a look at the host finds nobody at work, and another run
# may begin.
only_waits() { touch "${0%/*}/waits"; }
works_again() { rm -f "${0%/*}/waits"; }

# remember <what> <value>: something of the operator's that was changed, for a reset to put back; see operation/reset/ResetHost.sh.
remember() {
  install -d -m 700 "$KUBEONE_STATE" || exit 1
  if ! grep -qsxF -- "$1 $2" "$KUBEONE_STATE/put-back"; then echo "$1 $2" >>"$KUBEONE_STATE/put-back" || exit 1; fi
}

# remembered <what>: its values, one a line
remembered() { sed -n "s/^$1 //p" "$KUBEONE_STATE/put-back" 2>/dev/null || true; }

# forget <what> <value>: it is put back already
forget() {
  grep -vxF -- "$1 $2" "$KUBEONE_STATE/put-back" >"$KUBEONE_STATE/put-back.new" || true
  mv -f "$KUBEONE_STATE/put-back.new" "$KUBEONE_STATE/put-back"
}

# unit_off <unit>: stopped and disabled, until a reset
unit_off() {
  if systemctl is-enabled --quiet "$1" 2>/dev/null || systemctl is-active --quiet "$1"; then
    remember unit "$1"
    systemctl disable --quiet --now "$1"
    changed "$1 off"
  fi
}

# spare_others_in_etcd: before a reset of kubeadm, which empties etcd's folder, whatever else lies there.
spare_others_in_etcd() {
  local others
  others=$(find /var/lib/etcd/ -mindepth 1 -maxdepth 1 ! -name member ! -name lost+found 2>/dev/null | paste -sd ' ' || true)
  if [[ -n $others ]]; then
    fail --decision "$others would be deleted: kubeadm empties that folder when it resets a host" "move it elsewhere, then retry"
  fi
}

# spared_checks: the preflight checks of kubeadm that fail on this host for no fault, separated by commas
spared_checks() {
  local checks=
  # A disk of its own may have a lost+found, which etcd leaves alone.
  if [[ -d /var/lib/etcd/lost+found ]]; then checks+=,DirAvailable--var-lib-etcd; fi
  # From 1.35 on cgroup v1 fails this one (KEP-5573). The plan has warned, and the kubelet has failCgroupV1: false.
  if [[ ! -e /sys/fs/cgroup/cgroup.controllers && $(kubeadm version -o short) > v1.35 ]]; then checks+=,SystemVerification; fi
  echo "${checks#,}"
}

# own_api: whether the API server on this host is ready.
own_api() { [[ $(curl -ks --noproxy '*' --max-time 3 https://127.0.0.1:6443/readyz) == ok ]]; }

# unit_does <start|restart> <unit>: fails with what the program said, where systemctl only names the journal
unit_does() {
  systemctl "$1" "$2" ||
    fail "$2 does not start: $(journalctl -n 1 -o cat "_SYSTEMD_UNIT=$2.service" | cut -c 1-400 | paste -sd ' ')" \
      "correct that on the host (journalctl -u $2; systemctl cat $2 shows its drop-ins), then retry"
}

# unit_on <unit>: enabled and running.
unit_on() {
  if [[ /etc/systemd/system/$1.service -ef /dev/null ]]; then
    systemctl unmask --quiet "$1"
    changed "$1 no longer masked"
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
