#!/usr/bin/env bash
# Purpose: add the packages that have been received to the host's local repository.
# Inputs:  PACKAGES   "DIGEST/NAME" for each, separated by spaces
# Family:  use_bundle <directory>   indexes the packages in the directory and makes it a source of the package manager
#          KUBERNETES_REPOSITORY_FILE, CONTAINERD_REPOSITORY_FILE
# Effect:  the package manager uses the local repository instead of the managed online ones
# shellcheck disable=SC2154 # of stock.sh

open_stock
rm -f "$stock/indexed"
for package in $PACKAGES; do
  digest=${package%%/*}
  known=("$stock/packages/$digest"/*)
  if [[ -e ${known[0]} ]]; then
    if [[ ! -e $stock/packages/$package ]]; then ln "${known[0]}" "$stock/packages/$package"; fi
    continue
  fi
  # Without this check, a power failure could leave a damaged package.
  if [[ ! -e $incoming/$digest || $(sha256sum <"$incoming/$digest") != "$digest "* ]]; then
    rm -f "$incoming/$digest"
    fail "${package#*/} is missing or damaged on the host" "retry to push it again"
  fi
  install -d -m 755 "$stock/packages/$digest"
  sync "$incoming/$digest"
  ln "$incoming/$digest" "$stock/packages/$package"
done
for package in $PACKAGES; do rm -f "$incoming/${package%%/*}"; done

remove_file "$KUBERNETES_REPOSITORY_FILE" || true
remove_file "$CONTAINERD_REPOSITORY_FILE" || true
use_bundle "$stock/packages"
touch "$stock/indexed"
changed "local repository updated"
