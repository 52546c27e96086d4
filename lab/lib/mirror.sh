#!/usr/bin/env bash
# Purpose: build a mirror of everything a kubeadm installer downloads, with the same layout as the
#          official sites. Artifacts are downloaded if those sites are reachable, and otherwise built
#          from the Go module proxy and Debian packages.
# Usage:   mirror.sh build [VERSION…]    build the missing parts; resumes an interrupted build
#          mirror.sh check [VERSION…]    succeed if nothing is missing
#          mirror.sh build-minimal|check-minimal [VERSION…]   the same, with only the containerd that a default install gets
#          mirror.sh downloadable VERSION   succeed if its Kubernetes binaries need not be compiled
#          mirror.sh aws                 add the parts for the emulated AWS
#          mirror.sh cloud               add the parts for the emulated AWS and Hetzner Cloud
#          mirror.sh systems [VERSION…]  add packages for operating systems other than Debian 12
#          mirror.sh cluster-api         add the Cluster API controllers
#          mirror.sh kubeone             add the packages that KubeOne installs
#          mirror.sh conformance         add the README's version, its conformance suite and the suite's images
#          mirror.sh servers VERSION…    add only the API server binaries of these versions
# Inputs:  see settings.sh; LAB_JOBS: parallel compilations (default: all cores);
#          LAB_BUILD=1: build from source even if a download is available
# Effect:  creates the mirror in the cache directory. Requires root.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
# shellcheck source=lab/lib/mirror-programs.sh
. "$lab/lib/mirror-programs.sh"
# shellcheck source=lab/lib/mirror-kubernetes.sh
. "$lab/lib/mirror-kubernetes.sh"
# shellcheck source=lab/lib/mirror-packages.sh
. "$lab/lib/mirror-packages.sh"
# shellcheck source=lab/lib/mirror-rpms.sh
. "$lab/lib/mirror-rpms.sh"
# shellcheck source=lab/lib/mirror-images.sh
. "$lab/lib/mirror-images.sh"
# shellcheck source=lab/lib/mirror-etcd.sh
. "$lab/lib/mirror-etcd.sh"
# shellcheck source=lab/lib/mirror-conformance.sh
. "$lab/lib/mirror-conformance.sh"

mirror=$cache
# shellcheck disable=SC2034 # these are used by the files sourced above
{
  cni_version=v1.9.1
  # The line that released builds install, and two patch versions of the catalog's line.
  containerd_versions=(v2.2.9 v2.3.7 v2.3.8)
  runc_version=v1.3.6
  coredns_source=v1.14.3
  metrics_server_version=v0.9.0
  # The tag that released builds deploy, and the catalog's.
  node_cache_versions=(1.26.8 1.27.1)
  flannel_version=v0.28.10
  # The tag in Flannel's manifest. The binary is the last version of the plugin that is in a public module.
  flannel_plugin_version=v1.9.1-flannel3
  # The catalog's tags for Kubernetes 1.35 and 1.36. The binary is the oldest patch version that is in a public module.
  aws_controller_versions=(v1.35.2 v1.36.1) aws_controller_source=v1.35.3
  # The catalog's tag. The binary is the lab's implementation.
  hetzner_controller_version=v1.39.2
  # The catalog's tags. The binaries are the newest versions that are in public modules.
  machine_controller_version=v1.67.0 machine_controller_source=v1.63.0
  system_manager_version=v1.12.0 system_manager_source=v1.11.0
  cluster_api_version=v1.13.6
  kubeone_containerd_version=v1.7.32 cri_tools_version=v1.34.0
  moto_version=5.2.7
  # etcd servers match the version in kubeadm's image tag. Not every version of the tools is available as a module, so a newer
  # patch of the same minor version is used.
  declare -A etcd_tools=([v3.5]=v3.5.35 [v3.6]=v3.6.8 [v3.7]=v3.7.0)
  # Servers that are not available as a module, and the patch version that replaces each.
  declare -A etcd_sources=([v3.6.6]=v3.6.8)
  node_binaries=(kubeadm kubelet kubectl)
  control_plane_binaries=(kube-apiserver kube-controller-manager kube-scheduler kube-proxy)
}

build() {
  mkdir -p "$mirror"/{release,deb,images,build,src,log,gnupg}
  chmod 700 "$mirror/gnupg"
  if ! check >/dev/null; then use_go; fi
  for version in "${versions[@]}"; do part "Kubernetes $version, 7 binaries" kubernetes_binaries "$version"; done
  part "CNI plugins $cni_version" cni_plugins
  part "pause" pause
  part "CoreDNS $coredns_source" coredns
  part "node-local DNS cache" node_cache
  part "runc $runc_version" runc
  part "metrics-server $metrics_server_version" metrics_server
  part "flannel $flannel_version" flannel
  part "apt signing key" signing_key
  for version in "${versions[@]}"; do part "apt repository of $version" kubernetes_debs "$version"; done
  part "containerd.io with Debian's binaries" debian_containerd_deb
  for version in "${containerd_versions[@]}"; do part "containerd.io $version" containerd_deb "$version"; done
  part "containerd.io in the vendor's layout" vendor_layout debian "$suite"
  part "keepalived and haproxy" distribution_debs distribution haproxy keepalived
  part "files at well-known URLs" well_known_files
  part "registry binary" registry_program
  part "Debian base image" base_image
  for version in "${versions[@]}"; do part "etcd and images of $version" kubernetes_images "$version"; done
  part "other images" extra_images
  # Signing starts a gpg-agent, which does not exit by itself.
  gpgconf --homedir "$mirror/gnupg" --kill gpg-agent
}

other_systems() {
  local system
  for system in "${systems[@]}"; do
    case $system in
      trixie | uutils) vendor_layout debian trixie ;;
      jammy | noble) vendor_layout ubuntu "$system" ;;
      dnf) part "rpm repositories" rpm_repositories ;;
    esac
  done
  gpgconf --homedir "$mirror/gnupg" --kill gpg-agent
}

aws() {
  local image
  for image in $(aws_controller_images); do go_for "$image"; done
  part "AWS cloud controller manager $aws_controller_source" aws_controller
  part "moto $moto_version" moto
}

cloud() {
  aws
  go_for "$(hetzner_controller_image)" "$(machine_controller_image)" "$(system_manager_image)"
  part "cloud controller manager for the Hetzner emulator" hetzner_controller
  part "machine-controller $machine_controller_source" machine_controller
  part "operating-system-manager $system_manager_source" system_manager
}

controllers() {
  mkdir -p "$mirror"/{build,src,log}
  use_go
  part "Cluster API $cluster_api_version" cluster_api
}

conformance() {
  versions=("$readme_version")
  build
  local version=$readme_version
  use_go
  part "conformance suite $version" conformance_binaries "$version"
  part "base image of the conformance tests" conformance_base
  part "images of the conformance tests" conformance_images "$version"
}

servers() {
  local version
  mkdir -p "$mirror"/{release,src,log}
  use_go
  node_binaries=() control_plane_binaries=(kube-apiserver)
  for version in "${versions[@]}"; do part "API server $version" kubernetes_binaries "$version"; done
}

check() {
  local version reference file missing=()
  for version in "${versions[@]}"; do
    file=$mirror/release/$version/bin/linux/amd64
    if [[ ! -x $file/kubeadm || ! -s $mirror/deb/${version%.*}/InRelease || ! -s $mirror/deb/${version%.*}/amd64/kubeadm_${version#v}-1.1_amd64.deb ]]; then
      missing+=("Kubernetes $version")
      continue
    fi
    while read -r reference; do
      if ! has_image "$reference"; then missing+=("$reference"); fi
    done < <(required_images "$version")
  done
  for reference in registry.k8s.io/lab/cni:1 docker.io/library/busybox:1.35 "registry.k8s.io/metrics-server/metrics-server:$metrics_server_version" \
    "${node_cache_versions[@]/#/registry.k8s.io/dns/k8s-dns-node-cache:}" "ghcr.io/flannel-io/flannel:$flannel_version" "ghcr.io/flannel-io/flannel-cni-plugin:$flannel_plugin_version"; do
    if [[ ! -s $(archive_of "$reference") ]]; then missing+=("$reference"); fi
  done
  for version in "${containerd_versions[@]}"; do
    if ! has_containerd "$mirror/deb/docker.com/linux/debian/dists/$suite/stable/binary-amd64" "$version"; then missing+=("containerd $version"); fi
  done
  for file in deb/distribution/InRelease deb/docker.com/linux/debian/dists/$suite/InRelease build/registry/docker-registry build/base.tar "cni-plugins-linux-amd64-$cni_version.tgz.sha256"; do
    if [[ ! -s $mirror/$file ]]; then missing+=("$file"); fi
  done
  if [[ ${#missing[@]} != 0 ]]; then
    printf 'missing from the mirror: %s\n' "${missing[@]}"
    return 1
  fi
}

versions=("${@:2}")
if [[ ${#versions[@]} == 0 ]]; then versions=("${default_versions[@]}"); fi
versions=("${versions[@]/#v/}")
versions=("${versions[@]/#/v}")
if [[ ${1:-} == *-minimal ]]; then containerd_versions=("${containerd_versions[-1]}"); fi

case ${1:-} in
  build | build-minimal) locked mirror build ;;
  check | check-minimal) check ;;
  downloadable) official_programs || has_packaged_programs "${versions[0]}" ;;
  systems) locked mirror other_systems ;;
  aws) locked mirror aws ;;
  cloud) locked mirror cloud ;;
  cluster-api) locked mirror controllers ;;
  kubeone) locked mirror part "packages for KubeOne" kubeone_debs ;;
  conformance) locked mirror conformance ;;
  servers) locked mirror servers ;;
  *)
    sed -n '5,15p' "$0" >&2
    exit 2
    ;;
esac
