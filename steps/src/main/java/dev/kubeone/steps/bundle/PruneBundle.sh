#!/usr/bin/env bash
# Purpose: remove packages and images that a bundle has brought.
# Inputs:  PACKAGES        "DIGEST/NAME" for each, separated by spaces
#          IMAGES          their names, separated by spaces
#          LEAVES_BUNDLE   true to remove the local repository too
# Family:  use_bundle <directory>, forget_bundle
# Effect:  the files are deleted. Images are unpinned, and deleted unless a container uses them or a registry takes over.
# shellcheck disable=SC2154 # of stock.sh

listed=$(images list)
used=$(timeout 60 ctr --namespace k8s.io containers list | awk 'NR > 1 {print $2}')
for image in $IMAGES; do
  digest=$(awk -v name="$image" '$1 == name {print $3}' <<<"$listed")
  if [[ -z $digest ]]; then continue; fi
  # The CRI plugin adds a name with the image's ID, which would keep the content. A container may refer to any of the names.
  names=$(awk -v digest="$digest" '$3 == digest {print $1}' <<<"$listed")
  others=$(grep -vxF "$image" <<<"$names" | grep -v '^sha256:' || true)
  if [[ $LEAVES_BUNDLE == true ]] || grep -qxF "$names" <<<"$used"; then
    images label "$image" "$pinned_label=" "$pushed_label=" >/dev/null
    changed "$image unpinned"
    continue
  fi
  if [[ -n $others ]]; then names=$image; fi
  # shellcheck disable=SC2086 # one word per name
  images remove $names >/dev/null
  listed=$(awk -v name="$image" '$1 != name' <<<"$listed")
  changed "$image removed"
done

if [[ $LEAVES_BUNDLE == true ]]; then
  forget_bundle
  rm -rf "$stock"
  changed "$stock removed"
elif [[ -n $PACKAGES ]]; then
  rm -f "$stock/indexed"
  for package in $PACKAGES; do rm -f "$stock/packages/$package"; done
  find "$stock/packages" -mindepth 1 -type d -empty -delete
  use_bundle "$stock/packages"
  touch "$stock/indexed"
  changed "local repository updated"
fi
