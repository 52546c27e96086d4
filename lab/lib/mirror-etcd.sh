# shellcheck shell=bash
# Purpose: build the mirror's etcd images with the same binaries as the official ones.
# Inputs:  variables of mirror.sh, which sources this file
# Effect:  defines functions. Each skips what the mirror already has.
# shellcheck disable=SC2154 # assigned in mirror.sh
set -euo pipefail

# Kubernetes packaged only etcd and etcdctl into these images; see cluster/images/etcd/Makefile of v1.33.4 and v1.34.1.
lacks_etcdutl() { [[ $1 == */etcd:3.5.@(1?|21)-0 || $1 == */etcd:3.6.4-0 ]]; }

# has_image <reference>: older mirrors have etcdutl in every etcd image, and no marker.
has_image() { [[ -s $(archive_of "$1") ]] && { ! lacks_etcdutl "$1" || [[ -e $(archive_of "$1").without-etcdutl ]]; }; }

etcd_image() { # <reference>
  local tag=v${1##*:} tools files
  tag=${tag%-*}
  tools=$mirror/build/etcdctl-${etcd_tools[${tag%.*}]}
  files=("$mirror/build/etcd-$tag/etcd" "$tools/etcdctl")
  etcd "$tag"
  # Backups pull this image for its etcdutl.
  if [[ $tag == v3.6.4 ]]; then etcd_image "${1%:*}:3.6.5-0"; fi
  if ! lacks_etcdutl "$1"; then files+=("$tools/etcdutl"); fi
  if ! has_image "$1"; then rm -f "$(archive_of "$1")"; fi
  static_image "$1" 'CMD ["/usr/local/bin/etcd"]' "${files[@]}"
  if lacks_etcdutl "$1"; then touch "$(archive_of "$1").without-etcdutl"; fi
}
