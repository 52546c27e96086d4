#!/usr/bin/env bash
# Purpose: add the published images of a catalog component to the mirror.
# Usage:   component-images.sh pull NAME    pull the images that the mirror lacks
#          component-images.sh check NAME   succeed if it lacks none
# Inputs:  see settings.sh. Every archive from "docker save" in the cache's images directory counts, whatever its name.
# Effect:  "pull" adds archives, which the next "lab up" serves. Both fail and list the images that are still missing.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
mirror=$cache
# shellcheck source=lab/lib/mirror-images.sh
. "$lab/lib/mirror-images.sh"

components=$(dirname "$lab")/catalog/src/main/resources/catalog/components
definition=$components/${2:?name of the component}/component.yaml
[[ -f $definition ]] || die "there is no component named $2. For their names, see $components/index.txt"

# One registry serves all images, so their registries do not matter.
present() {
  local archive
  for archive in "$mirror"/images/*.tar; do
    if [[ -e $archive ]]; then tar -xOf "$archive" manifest.json | jq -r '.[0].RepoTags[0]'; fi
  done | without_registry
}

without_registry() { sed -E 's|^[^/]*[.:][^/]*/||; s|^library/||'; }

mkdir -p "$mirror/images"
have=$(present)
missing=()
while read -r image; do
  if grep -qxF "$(without_registry <<<"$image")" <<<"$have"; then continue; fi
  if [[ $1 == pull ]] && timeout 900 docker pull -q "$image"; then save_image "$image"; else missing+=("$image"); fi
done < <(awk '/^[a-z]/ {inside = /^images:/} inside' "$definition" | grep -oE '[a-z0-9.:-]+(/[a-z0-9._-]+)+:[A-Za-z0-9._-]+' | sort -u)

if ((${#missing[@]})); then
  die "the mirror lacks these images of $2: ${missing[*]}" \
    "to add one from another machine, save it there with docker save, and copy the archive to $mirror/images/NAME.tar"
fi
