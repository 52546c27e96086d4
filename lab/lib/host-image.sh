#!/usr/bin/env bash
# Purpose: build the Docker image for lab hosts from Debian or Ubuntu packages and the files in lab/image.
# Usage:   host-image.sh SYSTEM   build the image for pre-provisioned servers; see LAB_SYSTEMS
#          host-image.sh cloud    build the image for cloud servers, which run their user data with cloud-init
#          host-image.sh vm       build only the root file system for vm.sh, with a kernel
# Inputs:  see settings.sh; LAB_REBUILD=1: build even if the image exists
# Effect:  creates a local Docker image and caches its root file system. The first build takes about a minute, and
#          later builds take seconds. Requires root.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

variant=${1:?a system, or cloud}
if [[ $variant == cloud ]]; then variant=$suite-cloud; fi
image=lab/host:$variant
rootfs_tar=$cache/host/rootfs-$variant.tar

# The packages of a typical server image, plus the dependencies of kubeadm and the kubelet that the mirror does not provide.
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
  uutils) suite=trixie ;;
  jammy | noble)
    suite=$1 ubuntu=http://archive.ubuntu.com/ubuntu
    packages+=(ufw needrestart)
    if [[ $suite == noble ]]; then packages+=(systemd-resolved); fi
    ;;
  dnf) packages+=(dnf dnf-plugins-core rpm cpio firewalld python3-cffi-backend) ;;
  vm) packages+=(linux-image-cloud-amd64 initramfs-tools zstd udev apparmor) ;;
  cloud)
    image=$cloud_image
    # debootstrap does not resolve virtual packages.
    packages+=(cloud-init python3-cffi-backend)
    ;;
  *) die "unknown system \"$1\". Use one of: bookworm, trixie, jammy, noble, dnf, uutils" ;;
esac

# ubuntu_keys FILE: downloads the Ubuntu archive keyring, which Debian 12 does not package.
ubuntu_keys() {
  curl -fsS --retry 3 -o "$1.deb" "$ubuntu/pool/main/u/ubuntu-keyring/ubuntu-keyring_2023.11.28.1_all.deb"
  sha256sum --check --quiet <<<"36de43b15853ccae0028e9a767613770c704833f82586f28eb262f0311adb8a8  $1.deb"
  dpkg-deb --fsys-tarfile "$1.deb" | tar -xO ./usr/share/keyrings/ubuntu-archive-keyring.gpg >"$1"
}

# as_rocky ROOT: makes Debian with dnf, rpm and firewalld substitute for the RHEL family.
as_rocky() {
  printf '%s\n' ID=rocky VERSION_ID=9.5 'PRETTY_NAME="Debian with dnf, standing in for Rocky Linux 9"' >"$1/usr/lib/os-release"
  mkdir -p "$1"/etc/{rpm,yum.repos.d,dnf/vars,dnf/plugins}
  echo '%_dbpath /var/lib/rpm' >"$1/etc/rpm/macros"
  echo 9 >"$1/etc/dnf/vars/releasever"
  printf '%s\n' '[baseos]' name=baseos baseurl=https://pkgs.k8s.io/baseos gpgcheck=0 >"$1/etc/yum.repos.d/baseos.repo"
  rm -f "$1"/usr/bin/apt{,-get} "$1/etc/dnf/plugins/local.conf"
}

# with_uutils ROOT: adds the Rust coreutils and sudo-rs that Ubuntu 26.04 was released with, and their C library. That release
# itself does not boot on a machine with cgroup v1.
with_uutils() {
  local digest path file=$cache/host/uutils.deb
  while read -r digest path; do
    curl -fsS --retry 3 -o "$file" "http://archive.ubuntu.com/ubuntu/pool/main/${path}.deb"
    sha256sum --check --quiet <<<"$digest  $file"
    dpkg-deb --fsys-tarfile "$file" | tar -C "$1" --keep-directory-symlink -x
  done <<'PACKAGES'
c13775dc0c984403f3fcad229d14507a9f387763bd07ace1e5f93897ee6b8434 g/glibc/libc6_2.43-2ubuntu2_amd64
c34230e6892fa95e498e51640f7131946120b83eb672f586e341fa53bf504359 g/glibc/libc-bin_2.43-2ubuntu2_amd64
6b5b60a5c372b6e9d1dcfa1507317aae59bf809d4f4d6d363d3ef0a58a189137 c/coreutils/gnu-coreutils_9.7-3ubuntu2_amd64
c5c87994f543e3a771803e8cffce87a7e4e133dda59318bd874f58aaf40ac91f r/rust-coreutils/rust-coreutils_0.8.0-0ubuntu3_amd64
fd89943a93fdb3e2746faff8fe1bb23106dbdd6c891df0f50fe2f8b42d6f089d c/coreutils-from/coreutils-from-uutils_0.0.0~ubuntu25_all
c346b4e766578fc82af855616570b308850c5531a9f41a3247141875727ae391 r/rust-sudo-rs/sudo-rs_0.2.13-0ubuntu1_amd64
PACKAGES
  ln -sf sudo-rs "$1/usr/bin/sudo"
  echo '@includedir /etc/sudoers.d' >"$1/etc/sudoers"
  rm "$file"
}

make_rootfs() {
  local work=$cache/host/work-$variant list options=() from=()
  rm -rf "$work"
  mkdir -p "$cache/host"
  list=$(IFS=,; echo "${packages[*]}")
  if [[ -n $ubuntu ]]; then
    ubuntu_keys "$cache/host/ubuntu.gpg"
    # debootstrap uses one script for all Ubuntu releases.
    options=("--components=main,universe" "--keyring=$cache/host/ubuntu.gpg") from=("$ubuntu" gutsy)
  fi
  debootstrap --variant=minbase --include="$list" "${options[@]}" "$suite" "$work" "${from[@]}" >"$cache/host/debootstrap.log" 2>&1 ||
    die "debootstrap of $suite failed; see $cache/host/debootstrap.log"
  if [[ $variant == dnf ]]; then as_rocky "$work"; fi
  if [[ $variant == uutils ]]; then with_uutils "$work"; fi
  # With systemd-resolved, this is a symlink into /run. lab-init writes the file instead.
  rm -f "$work/etc/resolv.conf"
  # Remove all package sources. The installer adds the ones that its manifest specifies.
  rm -rf "$work"/var/cache/apt/archives/*.deb "$work"/var/lib/apt/lists/* "$work"/etc/apt/sources.list
  rm -f "$work"/etc/ssh/ssh_host_* "$work"/etc/machine-id "$work"/var/lib/dbus/machine-id
  : >"$work/etc/machine-id"
  if [[ -d $work/etc/cloud ]]; then cloud_settings >"$work/etc/cloud/cloud.cfg.d/99-lab.cfg"; fi
  tar -C "$work" -cf "$rootfs_tar.part" .
  mv "$rootfs_tar.part" "$rootfs_tar"
  rm -rf "$work"
}

# Docker and the lab manage names, addresses and keys. cloud-init only runs the user data.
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
  if [[ $variant == vm ]]; then
    if [[ ! -s $rootfs_tar ]]; then make_rootfs; fi
    return
  fi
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
