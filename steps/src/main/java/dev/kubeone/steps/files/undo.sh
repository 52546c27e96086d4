#!/usr/bin/env bash
# Purpose: functions that keep the previous version of a manifest's file until its reader has started with the new one.
#          A reader is a control plane component, containerd or the kubelet.
# Inputs:  none
# Effect:  none by itself

files_before=$KUBEONE_STATE/files-before
files_undone=$KUBEONE_STATE/files-undone

# place_file <source> <path>: atomic. The kubelet ignores static pod manifests whose name starts with a dot.
place_file() {
  local fresh=${2%/*}/.kubeone-new
  mkdir -p -- "${2%/*}/"
  cp -p -- "$1" "$fresh"
  sync "$fresh"
  mv -fT -- "$fresh" "$2"
}

# keep_file <reader> <path>: the oldest version is kept, because the reader still runs with it.
keep_file() {
  local kept=$files_before/$1$2
  if [[ -e $kept || -e $kept.kubeone-absent ]]; then return 0; fi
  install -d -m 700 "$files_before" "${kept%/*}"
  if [[ -e $2 ]]; then place_file "$2" "$kept"; else touch "$kept.kubeone-absent"; fi
}

# forget_files <reader…>
forget_files() {
  local reader
  for reader in "$@"; do rm -rf "${files_before:?}/$reader"; done
}

# put_files_back <reader…>: the list of written files is not changed, so the next plan writes them again.
put_files_back() {
  local reader path
  for reader in "$@"; do
    if [[ ! -d $files_before/$reader ]]; then continue; fi
    echo "${0%/*}" >"$files_undone"
    while read -r path; do
      if [[ $path == *.kubeone-absent ]]; then rm -f -- "${path%.*}"; else place_file "$files_before/$reader$path" "$path"; fi
      echo "kubeone: restored the previous ${path%.kubeone-absent}"
    done < <(find "$files_before/$reader" -type f -printf '/%P\n')
    forget_files "$reader"
  done
}

# require_files: a retry after put_files_back would mark the pods as running with files that they never saw.
require_files() {
  if grep -qsxF -- "${0%/*}" "$files_undone"; then
    fail --decision "the previous attempt restored files of the manifest to their earlier content" \
      "fix the files, cancel this run, then run kubeone-client apply"
  fi
}
