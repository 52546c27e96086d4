# shellcheck shell=bash
# Purpose: repackage the mirror's packages as signed RPM repositories with the same layouts as the official ones.
# Inputs:  variables of mirror.sh, which sources this file
# Effect:  defines functions
# shellcheck disable=SC2154 # assigned in mirror.sh
set -euo pipefail

# make_rpm <directory> <name> <version> <spec header lines> [Debian package to take the files from]
make_rpm() {
  local work=$mirror/build/rpm root=$mirror/build/rpm/root
  rm -rf "$work"
  mkdir -p "$root" "$1"
  if [[ -n ${5:-} ]]; then dpkg-deb -x "$5" "$root"; fi
  rm -rf "${root:?}"/{usr/share,etc/rmt}
  if [[ -d $root/etc/default ]]; then mv "$root/etc/default" "$root/etc/sysconfig"; fi
  find "$root" -name 10-kubeadm.conf -exec sed -i 's|/etc/default/|/etc/sysconfig/|' {} +
  {
    printf '%s\n' "Name: $2" "Version: $3" 'Release: 1' "Summary: $2, built for the lab" 'License: Apache-2.0' 'AutoReqProv: no' "$4" \
      %description "$2" %files
    find "$root" ! -type d -printf '/%P\n' | sed 's|^/etc/|%config(noreplace) &|'
  } >"$work/spec"
  rpmbuild --quiet -bb --buildroot "$root" -D "_topdir $work" -D "_dbpath $work/db" -D "_rpmdir $1" -D '_binary_payload w1.zstdio' \
    -D '_build_id_links none' "$work/spec"
  GPG_TTY=none rpmsign --addsign -D "__gpg $(command -v gpg)" -D "_gpg_path $mirror/gnupg" -D '_gpg_name lab mirror' \
    "$1/x86_64/$2-$3-1.x86_64.rpm" >/dev/null
  rm -rf "$work"
}

# rpm_repository <directory> <Debian package…>: adds the packages that are newer than the repository
rpm_repository() {
  local folder=$1 key=$1/repodata/repomd.xml.key package name version header added=false
  for package in "${@:2}"; do
    if [[ $key -nt $package ]]; then continue; fi
    added=true
    IFS=_ read -r name version _ <<<"${package##*/}"
    case $name in
      kubelet) header='Requires: kubernetes-cni' ;;
      containerd.io) header='Conflicts: containerd, runc' ;;
      *) header= ;;
    esac
    make_rpm "$folder" "$name" "${version%-*}" "$header" "$package"
  done
  if [[ -s $key && -s $folder/repodata/repomd.xml.asc && $added == false ]]; then return; fi
  createrepo_c --quiet "$folder"
  gpg --homedir "$mirror/gnupg" --batch --yes --armor --detach-sign "$folder/repodata/repomd.xml"
  cp "$mirror/gnupg/public.asc" "$key"
}

rpm_repositories() {
  local version name vendor=$mirror/deb/docker.com/linux/rhel base=$mirror/deb/baseos
  if ! { command -v rpmbuild && command -v createrepo_c; } >/dev/null; then
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends rpm createrepo-c >/dev/null
  fi
  for version in "${versions[@]}"; do
    rpm_repository "$mirror/deb/core:/stable:/${version%.*}/rpm" "$mirror/deb/${version%.*}"/amd64/*.deb
  done
  rpm_repository "$vendor/9/x86_64/stable" "$mirror"/deb/containerd/amd64/*.deb
  cp "$mirror/gnupg/public.asc" "$vendor/gpg"
  if [[ ! -d $base/repodata || ! -e $base/x86_64/tar-1-1.x86_64.rpm ]]; then
    rm -rf "$base"
    # The packages that minimal images lack, with Debian's binaries.
    for name in tar cpio diffutils openssl; do
      (cd "$mirror/build" && apt-get -qq -o APT::Sandbox::User=root download "$name")
      make_rpm "$base" "$name" 1 '' "$mirror/build/$name"_*.deb
      rm "$mirror/build/$name"_*.deb
    done
    # Empty stubs for the distribution's other packages. The versionlock plugin itself is in the image.
    make_rpm "$base" python3-dnf-plugin-versionlock 4.3.1 ''
    make_rpm "$base" runc 1.1.12 ''
    make_rpm "$base" podman 4.9.4 'Requires: runc'
    make_rpm "$base" toolbox 0.1 'Requires: podman'
    rpm_repository "$base"
  fi
}
