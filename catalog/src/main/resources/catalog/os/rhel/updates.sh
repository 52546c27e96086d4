#!/usr/bin/env bash
# Purpose: functions that list, download and install package updates with dnf. A package is named NAME.ARCHITECTURE.
# Inputs:  none
# Effect:  none by itself

cache_options=()

# dnf_updates <arguments…>: omits the repository of Kubernetes, whose packages are never updated here and whose key expires.
# It uses a copy of the version locks without that of containerd, which would hide containerd's other versions.
dnf_updates() {
  local plugins code=0
  plugins=$(mktemp -d)
  cp -rL /etc/dnf/plugins/. "$plugins" || exit 1
  if [[ -e $plugins/versionlock.list ]]; then
    sed -i '/containerd\.io/d' "$plugins/versionlock.list" || exit 1
    sed -i "s|/etc/dnf/plugins/|$plugins/|" "$plugins/versionlock.conf" || exit 1
  fi
  dnf --disablerepo='kubeone-kubernetes*' --setopt='*.skip_if_unavailable=0' --setopt="pluginconfpath=$plugins" "${cache_options[@]}" "$@" || code=$?
  rm -rf "$plugins"
  return "$code"
}

# save_package_lists <directory>
save_package_lists() { if [[ -d /var/cache/dnf ]]; then cp -a /var/cache/dnf/. "$1"; fi; }

# use_package_cache <directory>: makes the other functions use the saved lists, and keep their downloads there
use_package_cache() { cache_options=(--setopt={"cachedir=$1",keepcache=1,check_config_file_age=0,'*.metadata_expire=-1'}); }

dnf_upgrade() { dnf_updates --setopt=install_weak_deps=0 --setopt=obsoletes=0 upgrade "$@"; }

# dnf_error: prints the first error in dnf's output, or else its last line
dnf_error() { awk '/^(Error|Problem repository)/ && !left {left = /^Error/ ? 3 : 1; found = 1} left {print; if (!--left) exit} {last = $0} END {if (!found) print last}'; }

# versions_of <NAME.ARCHITECTURE>: prints the installed versions, the newest last
versions_of() { rpm -q --qf '%|EPOCH?{%{EPOCH}:}|%{VERSION}-%{RELEASE}\n' "$1" 2>/dev/null | sed '/ /d; s/^0://' | sort -V || true; }

# simulate <arguments of dnf upgrade…>: prints "NAME INSTALLED VERSION" for each package that it would install, with - for a new one.
# A row of dnf's table has six words, and is wrapped if it is long.
simulate() {
  local output name version installed
  output=$(dnf_upgrade --assumeno "$@" 2>&1) || [[ $output == *'Transaction Summary'* ]] ||
    fail --decision "dnf cannot resolve the updates: $(dnf_error <<<"$output" | paste -sd ' ')" \
      "if the repository has changed, cancel the run and plan again; otherwise run dnf upgrade --assumeno on the host and fix what it reports"
  while read -r name version; do
    installed=$(versions_of "$name" | tail -n 1)
    echo "$name ${installed:--} $version"
  done < <(awk '
    /^[^ ]/ {inside = /^(Installing|Upgrading).*:$/; n = 0; next}
    inside && $1 != "replacing" {
      for (i = 1; i <= NF; i++) { word[++n] = $i; if (n == 6) { print word[1] "." word[2], word[3]; n = 0 } }
    }' <<<"$output")
}

# list_updates <true for security updates only> <package to omit…>: prints "NAME INSTALLED VERSION"
list_updates() {
  local name options=(--refresh)
  if [[ $1 == true ]]; then options+=(--security); fi
  for name in "${@:2}"; do options+=("--exclude=$name"); done
  simulate "${options[@]}"
  if [[ $1 == true ]]; then require_advisories; fi
}

# require_advisories: without them, dnf reports that no security update is needed.
require_advisories() {
  local advisories
  advisories=$(dnf_updates -q updateinfo list --all) ||
    fail "dnf cannot list the advisories" "run dnf updateinfo list --all on the host and fix what it reports"
  if [[ -z $advisories ]]; then
    fail "no enabled repository has advisories for the installed packages, so it is unknown which updates are security fixes" \
      "install all updates instead of only security updates, or use repositories that publish updateinfo"
  fi
}

# newer_containerd: prints "NAME VERSION" for each version that is newer than the installed package, the newest last
newer_containerd() {
  if [[ -z $(versions_of containerd.io) ]]; then return 0; fi
  dnf_updates -q repoquery --upgrades --qf '%{name}.%{arch} %{version}-%{release}' containerd.io | sort -uV ||
    fail "dnf cannot list the versions of containerd.io" "run dnf repoquery containerd.io on the host and fix what it reports"
}

# hold_containerd: a version lock names the version that was installed.
hold_containerd() {
  if grep -qs containerd.io /etc/dnf/plugins/versionlock.list; then dnf -q --disablerepo='*' versionlock delete containerd.io; fi
  dnf -q --disablerepo='*' versionlock add containerd.io
}

# pending_updates <NAME=VERSION…>: prints those that are not installed in that or a later version
pending_updates() {
  local update newest
  for update in "$@"; do
    newest=$(versions_of "${update%%=*}" | tail -n 1)
    if [[ -z $newest || $(rpm --eval "%{lua: print(rpm.vercmp('$newest', '${update#*=}'))}") == -1 ]]; then echo "$update"; fi
  done
}

# upgrade_arguments <NAME=VERSION…>: omits new packages. dnf installs them as dependencies, and can then remove them when unused.
upgrade_arguments() {
  local update name
  for update in "$@"; do
    name=${update%%=*}
    if [[ -n $(versions_of "$name") ]]; then echo "${name%.*}-${update#*=}.${name##*.}"; fi
  done
}

# with_updates <function and its options> -- <NAME=VERSION…>: does nothing without a package, where dnf would upgrade all of them
with_updates() {
  local command=() packages
  while [[ $1 != -- ]]; do
    command+=("$1")
    shift
  done
  mapfile -t packages < <(upgrade_arguments "${@:2}")
  if ((${#packages[@]})); then "${command[@]}" "${packages[@]}"; fi
}

# resolve_updates <NAME=VERSION…>: prints "NAME INSTALLED VERSION" for everything that their installation would change
resolve_updates() { with_updates simulate -- "$@"; }

remove_old_kernels_command() { echo "dnf remove --oldinstallonly"; }

download_updates() { with_updates dnf_upgrade -q -y --downloadonly -- "$@"; }

# install_updates [NAME=VERSION…]: rpm only warns if a script fails after its package is installed.
install_updates() {
  local output code=0
  output=$(with_updates dnf_upgrade -y -- "$@" 2>&1) || code=$?
  echo "$output"
  ((code == 0)) && [[ $output != *'scriptlet failed'* ]]
}

# update_errors <log>: a package's script prints its reason just before rpm's error.
update_errors() { grep -m1 -B1 'scriptlet failed' "$1" || dnf_error <"$1"; }
