#!/usr/bin/env bash
# Purpose: verify in advance that the control plane components accept the manifest's flags and feature gates.
#          Releases remove flags, and a component exits immediately on an unknown one.
# Inputs:  KUBERNETES_VERSION   without a leading v; its images must be on the host
#          API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS, ETCD_FLAGS   one per line
#          ETCD_TAG             the tag of etcd's image, if it has flags
# Effect:  the flag names are recorded; see remember_flags

program_flags=$KUBEONE_STATE/program-flags

# flag_names: prints the component and name of each flag in the manifest, one per line
flag_names() {
  sed -nE 's/^--([^=]+)=.*/kube-apiserver \1/p' <<<"${API_SERVER_FLAGS:-}"
  sed -nE 's/^--([^=]+)=.*/kube-controller-manager \1/p' <<<"${CONTROLLER_MANAGER_FLAGS:-}"
  sed -nE 's/^--([^=]+)=.*/kube-scheduler \1/p' <<<"${SCHEDULER_FLAGS:-}"
}

# remember_flags <names>: records the current and pending flags, so that observation detects removed ones
remember_flags() {
  install -d -m 700 "$KUBEONE_STATE" || exit 1
  sort -u <<<"$1" | sed '/^$/d' >"$program_flags.new" || exit 1
  mv -f "$program_flags.new" "$program_flags"
}
remembered_flags() { cat "$program_flags" 2>/dev/null || true; }

# only_flags <program>: records that the component runs with only the manifest's flags
only_flags() { remember_flags "$(remembered_flags | grep -v "^$1 " || true; flag_names | grep "^$1 " || true)"; }

# try_program_flags: runs each component with its flags and --version
try_program_flags() {
  remember_flags "$(remembered_flags; flag_names)"
  try_all_flags
}

try_all_flags() {
  try_flags kube-apiserver apiServer "${API_SERVER_FLAGS:-}"
  try_flags kube-controller-manager controllerManager "${CONTROLLER_MANAGER_FLAGS:-}"
  try_flags kube-scheduler scheduler "${SCHEDULER_FLAGS:-}"
  try_flags etcd etcd "${ETCD_FLAGS:-}" "${ETCD_TAG:-}"
}

# unknown_plugins <binary> <flags>: prints the admission plugins that its help does not list. --version does not check them.
unknown_plugins() {
  local wanted known
  wanted=$(sed -nE 's/^--(en|dis)able-admission-plugins=//p' <<<"$2" | grep -oE '[^,"]+') || return 0
  known=$(timeout 30 "$1" --help | grep -e '--enable-admission-plugins strings' | grep -oE '[[:alnum:]]+') || {
    echo "kubeone: could not check the admission plugins: the API server did not list them" >&2
    return 0
  }
  { grep -vxF "$known" <<<"$wanted" || true; } | paste -sd ,
}

# try_flags <program> <field of the manifest> <flags> [tag of the image]
try_flags() {
  local program=$1 tag=${4:-v${KUBERNETES_VERSION:-}} flags image images folder said plugins code=0
  if [[ -z $3 ]]; then return 0; fi
  mapfile -t flags <<<"$3"
  images=$(ctr -n k8s.io images list -q)
  image=$(grep -m1 -E "/$program:$tag\$" <<<"$images" || true)
  folder=$(mktemp -d)
  if [[ -z $image ]] || ! said=$(ctr -n k8s.io images mount "$image" "$folder" 2>&1); then
    rmdir "$folder"
    echo "kubeone: could not check the flags of $program: ${said:-its image is not on the host}"
    return 0
  fi
  said=$(timeout 30 "$folder/usr/local/bin/$program" "${flags[@]}" --version 2>&1) || code=$?
  plugins=$(unknown_plugins "$folder/usr/local/bin/$program" "$3")
  ctr -n k8s.io images unmount --rm "$folder" >/dev/null
  rmdir "$folder"
  sed -nE "s/^.*(Setting GA feature gate .* will be removed .*)/kubeone: $program: \1/p" <<<"$said"
  if ((code >= 124 && code <= 127)); then
    fail "could not check the flags of $program: it exited with code $code" "check the host's load and that $image runs on it, then retry"
  elif ((code != 0)); then
    # etcd prints its usage after the error.
    if [[ $program == etcd ]]; then said=${said%%$'\n'Usage:*}; fi
    said=$(grep -vE '^[WI][0-9]{4} ' <<<"$said" | tail -1 | sed -E 's/^.* err="(.*)"$/\1/; s/^Error: //')
  elif [[ -n $plugins ]]; then
    said="unknown admission plugins: $plugins"
  else
    return 0
  fi
  fail --decision "$program ${tag#v} rejects its flags: $said" \
    "fix controlPlaneComponents.$2 in the manifest, then cancel this run and start a new one"
}
