#!/usr/bin/env bash
# Purpose: report what the host has of bundles, and which packages of its distribution it lacks; see HostStock.
# Inputs:  BLOBS        hexadecimal digests, one per line
#          REQUIRED     package names, separated by spaces; alternatives are separated by |
#          UNSUPPLIED   those of them that the bundle does not have
# Family:  installed_names        prints the names that installed packages have or provide
#          offered_names <name…>  prints those that the host's own repositories have
#          uses_bundle            whether the package manager has the bundle's repository and no managed online one
# Effect:  none
# shellcheck disable=SC2154 # of stock.sh

if [[ -d $stock/packages ]]; then
  # The directory also has the package manager's index.
  find "$stock/packages" -type f -regextype posix-extended -regex '.*/[0-9a-f]{64}/[^/]+' -printf 'package %P\ncomplete %h\n' |
    sed 's|^complete .*/|complete |'
fi
if [[ -d $partial ]]; then find "$partial" -type f -printf 'received %f %s\n'; fi
if [[ -d $incoming ]]; then find "$incoming" -type f -printf 'complete %f\n'; fi

if [[ -S /run/containerd/containerd.sock ]] && listed=$(limit=30 images list "labels.\"$pushed_label\"" 2>/dev/null); then
  echo runtime
  awk -v pinned="$pinned_label=pinned" 'NR > 1 {print "image", $1, index($NF, pinned) ? $3 : ""}' <<<"$listed"
  if [[ -n $BLOBS ]]; then
    timeout 60 ctr --namespace k8s.io content list -q | sed 's/^sha256://' | { grep -xF "$BLOBS" || true; } | sed 's/^/complete /'
  fi
fi

if ! declare -F installed_names >/dev/null; then exit 0; fi
if [[ -e $stock/indexed ]] && uses_bundle; then echo indexed; fi

# among <requirement> <names>: whether one of the alternatives is among the lines
among() { grep -qxF "${1//|/$'\n'}" <<<"$2"; }

installed=$(if [[ -n $REQUIRED ]]; then installed_names; fi)
doubtful=()
for name in $REQUIRED; do
  # ConfigureBalancer also accepts binaries of another origin.
  if among "$name" "$installed" || [[ $name == @(haproxy|keepalived) && -x /usr/sbin/$name ]]; then continue; fi
  echo "lacks $name"
  if [[ " $UNSUPPLIED " == *" $name "* ]]; then doubtful+=("$name"); fi
done
if ((${#doubtful[@]})); then
  read -ra names <<<"${doubtful[*]//|/ }"
  offered=$(offered_names "${names[@]}")
  for name in "${doubtful[@]}"; do
    if ! among "$name" "$offered"; then echo "unavailable $name"; fi
  done
fi
