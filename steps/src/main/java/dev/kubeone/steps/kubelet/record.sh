#!/usr/bin/env bash
# Purpose: functions for the Kubernetes files on this host that only an upgrade changes. They are recorded while the
#          host is up to date, and compared with the record later.
# Inputs:  none
# Effect:  none by itself

record=/var/lib/kubeone/record

# Excludes files that other steps write.
kubernetes_files() {
  local path
  for path in /etc/kubernetes/manifests/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}.yaml \
    /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env \
    /etc/systemd/system/{kubelet,containerd}.service \
    /etc/systemd/system/{kubelet,containerd}.service.d/*.conf /usr/lib/systemd/system/{kubelet,containerd}.service.d/*.conf; do
    if [[ -f $path && $path != */@(kubeone-proxy|00-kubeone-limits).conf ]]; then echo "$path"; fi
  done
}

# Files that only root may read. Their content is never recorded.
kubernetes_secrets() {
  local path
  for path in /etc/kubernetes/*.conf /etc/kubernetes/pki/*.key /etc/kubernetes/pki/etcd/*.key /etc/kubernetes/pki/kubeone/*; do
    if [[ -f $path ]]; then echo "$path"; fi
  done
}

# asked_version <binary>: the version that it reports, without a leading v
asked_version() {
  case $1 in
    containerd) containerd --version | awk '{sub(/^v/, "", $3); print $3}' ;;
    kubelet) kubelet --version | awk '{sub(/^v/, "", $2); print $2}' ;;
    kubeadm) kubeadm version -o short | sed 's/^v//' ;;
    kubectl) kubectl version --client 2>/dev/null | awk '/^Client Version/ {sub(/^v/, "", $3); print $3}' ;;
  esac
}

# program_versions [binary]: prints the name, file identity and version of each installed binary. Only binaries that are not
# recorded are executed, because each takes 0.1 s.
# shellcheck disable=SC2120 # the argument is optional
program_versions() {
  local program file known='' programs=() paths=() at=0
  if [[ -f $record/programs ]]; then IFS= read -rd '' known <"$record/programs" || true; fi
  for program in ${1:-containerd kubelet kubeadm kubectl}; do
    if hash "$program" 2>/dev/null; then programs+=("$program") paths+=("${BASH_CMDS[$program]}"); fi
  done
  if ((${#paths[@]} == 0)); then return 0; fi
  for file in $(stat -Lc '%d:%i:%s:%Y:%Z' "${paths[@]}"); do
    program=${programs[at++]}
    if [[ $'\n'$known$'\n' =~ $'\n'"$program $file "([^$'\n']+)$'\n' ]]; then
      echo "$program $file ${BASH_REMATCH[1]}"
    else
      echo "$program $file $(asked_version "$program")"
    fi
  done
}

# kubelet_is <version>
kubelet_is() { [[ $(program_versions kubelet) == *" $1" ]]; }

# record_files <version>: records the current state of all tracked files.
record_files() {
  local path
  rm -rf "$record.new" || return 1
  install -d -m 700 "$record.new" "$record.new/files" || return 1
  while read -r path; do cp -p --parents "$path" "$record.new/files" || return 1; done < <(kubernetes_files)
  while read -r path; do stat -c '%a %n' "$path" || return 1; done < <(kubernetes_files; kubernetes_secrets) >"$record.new/modes"
  program_versions >"$record.new/programs" || return 1
  echo "$1" >"$record.new/version" || return 1
  # Syncing the whole file system would also write out freshly unpacked images, which takes seconds.
  find "$record.new" -exec sync {} + || return 1
  rm -rf "$record" || return 1
  mv "$record.new" "$record"
}

# record_anew <path>: updates the record, if there is one, after an intentional change.
record_anew() {
  if [[ -d $record/files ]]; then cp -p --parents "$1" "$record/files"; fi
}

recorded_version() { cat "$record/version" 2>/dev/null || true; }

# put_back <path>: restores the recorded file. The temporary file is outside any directory in which every file is read.
put_back() {
  local path=$1 fresh=/etc/kubernetes/kubeone-new
  if [[ $path != /etc/kubernetes/* ]]; then fresh=$path.kubeone-new; fi
  install -d -m 755 "${path%/*}"
  cp -p "$record/files$path" "$fresh"
  mv -f "$fresh" "$path"
}

# first_line <sign> <diff>: prints the first line that only one side of the diff has.
first_line() { sed -nE "s/^$1 +(.*[^ ]) *$/\1/p" <<<"$2" | head -1 | cut -c 1-120; }

# same_file <path> <path>: like "cmp -s", which only files with a NUL byte need
same_file() {
  local one='' other=''
  if [[ ! -f $1 || ! -f $2 ]]; then return 1; fi
  if IFS= read -rd '' one <"$1" || IFS= read -rd '' other <"$2"; then cmp -s "$1" "$2"; else [[ $one == "$other" ]]; fi
}

# compare_files: prints one line per difference: kind|path|current|recorded. Call it in a subshell.
compare_files() {
  local path difference mode is was modes=() paths=() at=0
  if [[ ! -d $record ]]; then return; fi
  shopt -s globstar
  for path in "$record"/files/**; do
    if [[ ! -f $path ]]; then continue; fi
    path=${path#"$record/files"}
    if [[ ! -f $path ]]; then
      echo "missing|$path||"
    elif ! same_file "$record/files$path" "$path"; then
      is='' was=''
      # Drop-ins may contain a proxy password.
      if [[ $path == /etc/kubernetes/manifests/* || $path == /var/lib/kubelet/* ]]; then
        difference=$(diff "$record/files$path" "$path" || true)
        is=$(first_line '>' "$difference") was=$(first_line '<' "$difference")
      fi
      echo "changed|$path|${is//|/ }|${was//|/ }"
    fi
  done
  while read -r path; do
    if [[ ! -e $record/files$path ]]; then echo "extra|$path||"; fi
  done < <(kubernetes_files)
  while read -r mode path; do
    if [[ -f $path ]]; then modes+=("$mode") paths+=("$path"); fi
  done <"$record/modes"
  if [[ ${#paths[@]} == 0 ]]; then return; fi
  for is in $(stat -c %a "${paths[@]}"); do
    if [[ $is != "${modes[at]}" ]]; then echo "mode|${paths[at]}|$is|${modes[at]}"; fi
    at=$((at + 1))
  done
}
