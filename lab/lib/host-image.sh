#!/usr/bin/env bash
# Purpose: build the Docker image of a lab host from packages of Debian or Ubuntu and the files in lab/image.
# Usage:   host-image.sh SYSTEM   the image of servers that somebody has set up; see LAB_SYSTEMS
#          host-image.sh cloud    that of a cloud's servers: with cloud-init, which does what their user data say
# Inputs:  as in settings.sh; LAB_REBUILD=1: build even if the image exists
# Effect:  the image in the local Docker, and the root file system as an archive in the cache, so
#          that a second build takes seconds. About a minute the first time. Runs as root.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

variant=${1:?a system, or cloud}
if [[ $variant == cloud ]]; then variant=$suite-cloud; fi
image=lab/host:$variant
rootfs_tar=$cache/host/rootfs-$variant.tar

# What a server image of a distribution has, and what kubeadm and the kubelet package need and the
# mirror's package repository does not carry.
packages=(
  systemd systemd-sysv dbus libpam-systemd openssh-server sudo
  iproute2 iputils-ping iptables nftables socat conntrack ethtool ebtables kmod ipset
  curl wget ca-certificates gnupg apt-transport-https apt-utils
  procps psmisc mount util-linux less vim-tiny tar gzip xz-utils unzip rsync
  libseccomp2 jq cron logrotate netbase bash-completion hostname
)
ubuntu=
case $1 in
  bookworm | trixie) suite=$1 ;;
  jammy | noble)
    suite=$1 ubuntu=http://archive.ubuntu.com/ubuntu
    packages+=(ufw needrestart)
    if [[ $suite == noble ]]; then packages+=(systemd-resolved); fi
    ;;
  dnf) packages+=(dnf dnf-plugins-core rpm cpio firewalld python3-cffi-backend) ;;
  cloud)
    image=$cloud_image
    # debootstrap does not find what provides a virtual package.
    packages+=(cloud-init python3-cffi-backend)
    ;;
  *) die "no system \"$1\": there are bookworm, trixie, jammy, noble and dnf" ;;
esac

# ubuntu_keys FILE: Debian 12 has no package of them.
ubuntu_keys() {
  curl -fsS --retry 3 -o "$1.deb" "$ubuntu/pool/main/u/ubuntu-keyring/ubuntu-keyring_2023.11.28.1_all.deb"
  sha256sum --check --quiet <<<"36de43b15853ccae0028e9a767613770c704833f82586f28eb262f0311adb8a8  $1.deb"
  dpkg-deb --fsys-tarfile "$1.deb" | tar -xO ./usr/share/keyrings/ubuntu-archive-keyring.gpg >"$1"
}

# as_rocky ROOT: Debian with its own dnf, rpm and firewalld stands in for the RHEL family.
as_rocky() {
  printf '%s\n' ID=rocky VERSION_ID=9.5 'PRETTY_NAME="Debian with dnf, standing in for Rocky Linux 9"' >"$1/usr/lib/os-release"
  mkdir -p "$1"/etc/{rpm,yum.repos.d,dnf/vars,dnf/plugins}
  echo '%_dbpath /var/lib/rpm' >"$1/etc/rpm/macros"
  echo 9 >"$1/etc/dnf/vars/releasever"
  printf '%s\n' '[baseos]' name=baseos baseurl=https://pkgs.k8s.io/baseos gpgcheck=0 >"$1/etc/yum.repos.d/baseos.repo"
  rm -f "$1"/usr/bin/apt{,-get} "$1/etc/dnf/plugins/local.conf"
}

make_rootfs() {
  local work=$cache/host/work-$variant list options=() from=()
  rm -rf "$work"
  mkdir -p "$cache/host"
  list=$(IFS=,; echo "${packages[*]}")
  if [[ -n $ubuntu ]]; then
    ubuntu_keys "$cache/host/ubuntu.gpg"
    # One script of debootstrap serves all releases of Ubuntu.
    options=("--components=main,universe" "--keyring=$cache/host/ubuntu.gpg") from=("$ubuntu" gutsy)
  fi
  debootstrap --variant=minbase --include="$list" "${options[@]}" "$suite" "$work" "${from[@]}" >"$cache/host/debootstrap.log" 2>&1 ||
    die "debootstrap of $suite failed; see $cache/host/debootstrap.log"
  if [[ $variant == dnf ]]; then as_rocky "$work"; fi
  # A link into /run, where systemd-resolved is installed; lab-init writes the file.
  rm -f "$work/etc/resolv.conf"
  # No package sources at all: an installer adds those that its manifest names.
  rm -rf "$work"/var/cache/apt/archives/*.deb "$work"/var/lib/apt/lists/* "$work"/etc/apt/sources.list
  rm -f "$work"/etc/ssh/ssh_host_* "$work"/etc/machine-id "$work"/var/lib/dbus/machine-id
  : >"$work/etc/machine-id"
  if [[ -d $work/etc/cloud ]]; then cloud_settings >"$work/etc/cloud/cloud.cfg.d/99-lab.cfg"; fi
  tar -C "$work" -cf "$rootfs_tar.part" .
  mv "$rootfs_tar.part" "$rootfs_tar"
  rm -rf "$work"
}

# Names, addresses and keys are Docker's and the lab's business: cloud-init does what the user data say, no more.
cloud_settings() {
  cat <<'YAML'
datasource_list: [NoCloud]
network: {config: disabled}
users: []
preserve_hostname: true
ssh_deletekeys: false
cloud_init_modules: [write-files]
cloud_config_modules: [runcmd]
cloud_final_modules: [scripts-user]
YAML
}

build() {
  local files
  files=$(cat "$lab"/image/* | sha256sum | cut -c1-16)
  if [[ ${LAB_REBUILD:-0} != 1 && $(docker image inspect -f '{{index .Config.Labels "lab.files"}}' "$image" 2>/dev/null) == "$files" ]]; then return; fi
  say "building the image $image (about a minute)"
  if [[ ! -s $rootfs_tar ]]; then make_rootfs; fi
  docker import "$rootfs_tar" lab/host-rootfs:"$variant" >/dev/null
  if ! docker build -q --label "lab.files=$files" --build-arg SUITE="$variant" -t "$image" "$lab/image" >/dev/null 2>"$cache/host/docker-build.log"; then
    tail -n 20 "$cache/host/docker-build.log" >&2
    die "building $image failed; see $cache/host/docker-build.log"
  fi
}

locked host-image build
