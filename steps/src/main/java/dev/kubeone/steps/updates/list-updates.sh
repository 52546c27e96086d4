#!/usr/bin/env bash
# Purpose: lists the updates of the operating system's packages and of containerd.
# Inputs:  SECURITY_ONLY     true or false
#          CONTAINERD_LINE   such as "2.3"; "" if containerd keeps its version
# Family:  list_updates, newer_containerd, resolve_updates; optional: kept_back_updates
# Effect:  the package lists are refreshed; prints "update NAME INSTALLED VERSION" lines, and "omitted VERSION" for each
#          version of containerd that is newer than the one that the host will have, the newest last; and "kept-back NAME security|other"

# These are omitted even if their hold was removed.
kept=(kubelet kubeadm kubectl kubernetes-cni cri-tools containerd.io containerd)

declare -F list_updates >/dev/null || fail "updates are not supported for this operating system" "update the host with its own tools"
updates=$(list_updates "$SECURITY_ONLY" "${kept[@]}") || exit 1

# The vendor does not mark its security fixes, so every patch version counts as one.
newer=$(newer_containerd) || exit 1
containerd='' omitted=()
while read -r name version; do
  if [[ -n $CONTAINERD_LINE && $version == "$CONTAINERD_LINE".* ]]; then
    containerd=$name=$version omitted=()
  elif [[ -n $name ]]; then
    omitted+=("$version")
  fi
done <<<"$newer"
if [[ -n $containerd ]]; then updates+=$'\n'$(resolve_updates "$containerd") || exit 1; fi

while read -r name installed version; do
  if [[ $name == containerd.io && $installed == unfinished ]]; then containerd=$name=$version; fi
  if [[ " ${kept[*]} " == *" ${name%:*} "* && $name=$version != "$containerd" ]]; then
    fail "an update also needs $name $version, which only an upgrade may change" "hold the package that depends on it"
  fi
  if [[ -n $name ]]; then echo "update $name $installed $version"; fi
done < <(sort -u -k1,1 <<<"$updates")
for version in "${omitted[@]}"; do echo "omitted $version"; done

if declare -F kept_back_updates >/dev/null; then
  back=$(kept_back_updates) || fail "could not list the updates that are kept back" "fix what the package manager reports on the host"
  while read -r name kind; do
    if [[ -z $name || " ${kept[*]} " == *" ${name%:*} "* || $'\n'$updates == *$'\n'"$name "* ]]; then continue; fi
    if [[ $SECURITY_ONLY != true || $kind == security ]]; then echo "kept-back $name $kind"; fi
  done <<<"$back"
fi
