#!/usr/bin/env bash
# Purpose: shared apt and dpkg functions for this OS family, including recovery from an interrupted installation.
# Inputs:  KUBERNETES_VERSION   the desired version, if the calling script sets it
# Effect:  none by itself

# Otherwise, Ubuntu's needrestart restarts every service that uses an outdated library, including user services and this job.
export NEEDRESTART_SUSPEND=1

# A file descriptor for progress messages, which also works in functions whose output is captured.
exec {progress}>&1

# unlocked <command…>: retries for up to five minutes while another process has an apt, dpkg or debconf lock, and reports that
# process. DPkg::Lock::Timeout waits silently and covers only dpkg locks.
unlocked() {
  local deadline=$((SECONDS + 300)) errors code lock told=
  errors=$(mktemp)
  while true; do
    code=0
    "$@" 2>"$errors" || code=$?
    lock=$(grep -m1 -oE 'Could not get lock .*|[^:]* locked by (another|.* process).*' "$errors" || true)
    if ((code == 0 || SECONDS >= deadline)) || [[ -z $lock ]]; then break; fi
    if [[ $lock != "$told" ]]; then echo "kubeone: waiting up to five minutes for the package manager lock: $lock" >&"$progress"; fi
    told=$lock
    sleep 1
  done
  cat "$errors" >&2
  rm -f "$errors"
  if ((code != 0)) && [[ -n $lock ]]; then
    fail "another process has locked apt for five minutes: $lock" "inspect that process or wait for it to finish, then retry"
  fi
  return "$code"
}

bundle_source=/etc/apt/sources.list.d/kubeone-bundle.list

# apt_get <arguments…>: an installation for which a bundle's packages suffice uses no other source, which may be unreachable.
apt_get() {
  local only=(-o "Dir::Etc::sourcelist=$bundle_source" -o Dir::Etc::sourceparts=- -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  if [[ ! -e $bundle_source || " $* " != *' install '* ]] || ! apt-get -qq -s "${only[@]}" "$@" >/dev/null 2>&1; then only=(); fi
  unlocked apt-get -qq -o DPkg::Lock::Timeout=0 -o Acquire::Retries=3 "${only[@]}" "$@"
}

forget_bundle() { rm -f "$bundle_source" /var/lib/apt/lists/*_kubeone-bundle_*; }

# stored_binary <name>: prints the binary of the desired version from a package of a bundle or in apt's cache
stored_binary() {
  local package
  for package in /var/{lib/kubeone-bundle/packages/*,cache/apt/archives}/"$1_${KUBERNETES_VERSION:?}"-*.deb; do
    if [[ -e $package ]]; then
      dpkg-deb --fsys-tarfile "$package" | tar -xOf - "./usr/bin/$1"
      return
    fi
  done
  return 1
}

# unhold <package…>: releases any holds on the packages
unhold() {
  local holding
  # shellcheck disable=SC2016 # dpkg fills these in
  mapfile -t holding < <(dpkg-query -W -f '${db:Status-Want} ${Package}\n' "$@" 2>/dev/null | sed -n 's/^hold //p')
  if ((${#holding[@]})); then unlocked apt-mark -qq unhold "${holding[@]}" >/dev/null; fi
}

refresh_source() {
  apt_get -o "Dir::Etc::sourcelist=$1" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any update 2>&1
}

# refresh_packages <file…>: refreshes all package lists and fails if one of the given sources fails. Failures of other sources
# are pre-existing problems and are only reported. If a managed source has a signature error, its key is fetched again.
refresh_packages() {
  local file said renewed=false
  if said=$(apt_get -o Acquire::http::Timeout=20 -o Acquire::https::Timeout=20 -o APT::Update::Error-Mode=any update 2>&1); then
    return 0
  fi
  echo "$said"
  if grep -q '^kubeone: failed' <<<"$said"; then exit 1; fi
  for file in "$@"; do
    if [[ ! -e $file ]] || said=$(refresh_source "$file"); then continue; fi
    if [[ $file == */kubeone-*.list && $said == *@(signature|signed)* ]] && renew_keyring "$file" && said=$(refresh_source "$file"); then
      renewed=true
      continue
    fi
    fail "the package source in $file cannot be read: $(sed -n 's/^[EW]: //p' <<<"$said" | head -1)" \
      "fix the error that apt reports; check the network path (apt-config dump | grep -i proxy shows the proxy), the host's clock, and the file and its key"
  done
  if [[ $renewed == false ]]; then echo "kubeone: some pre-existing package sources cannot be read; they are not required"; fi
}

# offered <name or name=version pattern>: whether apt's lists contain it
offered() {
  local pattern='*' version
  if [[ $1 == *=* ]]; then pattern=${1#*=}; fi
  while IFS='| ' read -r _ version _; do
    # shellcheck disable=SC2053 # a pattern
    if [[ $version == $pattern ]]; then return 0; fi
  done < <(apt-cache madison "${1%%=*}")
  return 1
}

# require_packages <name=version pattern…>: refreshes apt's lists if they lack one. Repositories gain versions after an install.
require_packages() {
  local package refreshed=false
  for package in "$@"; do
    if offered "$package"; then continue; fi
    if [[ $refreshed == false ]]; then
      refresh_packages /etc/apt/sources.list.d/kubeone-*.list
      refreshed=true
    fi
    offered "$package" ||
      fail "no package source on the host provides $package" \
        "check the version in the manifest; apt-get update && apt-cache madison ${package%%=*} on the host lists errors and available versions"
  done
}

# installed_version <package>: prints the version of a fully installed package, or nothing if its installation was interrupted.
installed_version() {
  local state
  if state=$(dpkg-query -W -f '${db:Status-Status} ${Version}' "$1" 2>/dev/null) && [[ $state == "installed "* ]]; then
    echo "${state#installed }"
  fi
}

# configure_packages: fails only on a fatal dpkg error (exit code 2). apt reports packages that cannot be configured.
configure_packages() {
  local code=0
  unlocked dpkg --force-confold --configure -a || code=$?
  ((code != 2))
}

# broken_packages: prints "name=version" for each managed package whose unpacking was interrupted and that dpkg cannot configure.
broken_packages() {
  dpkg-query -W -f '${db:Status-Eflag} ${Package}=${Version}\n' |
    sed -nE 's/^reinstreq ((containerd\.io|kubelet|kubeadm|kubectl|kubernetes-cni|cri-tools)=.+)$/\1/p'
}

# obtainable <name=version>: prints the recorded version if a repository still has it. During an upgrade the lists already point
# to the next release, so it falls back to the desired version, or to any version.
obtainable() {
  local name=${1%%=*}
  if apt-get -qq --print-uris download "$1" >/dev/null 2>&1; then
    echo "$1"
  elif [[ $name == kube* && $name != kubernetes-cni && -n ${KUBERNETES_VERSION:-} ]]; then
    echo "$name=$KUBERNETES_VERSION-*"
  else
    echo "$name"
  fi
}

# finish_packages: completes an installation interrupted by a reboot, which apt requires before any other operation. Partially
# unpacked packages are reinstalled, which is harmless if another process has since finished installing them.
finish_packages() {
  local broken package
  local -a again=()
  if [[ -n $(ls /var/lib/dpkg/updates) ]]; then
    configure_packages ||
      fail "dpkg cannot finish an interrupted installation: $(dpkg --configure -a 2>&1 | tail -2 | paste -sd ' ')" "run dpkg --configure -a on the host, fix the errors that it reports, then retry"
    changed "interrupted installation completed"
  fi
  mapfile -t broken < <(broken_packages)
  if ((${#broken[@]} > 0)); then
    for package in "${broken[@]}"; do again+=("$(obtainable "$package")"); done
    apt_get -y -o Dpkg::Options::=--force-confold \
      --reinstall --allow-change-held-packages --allow-downgrades install "${again[@]}"
    changed "partially installed packages reinstalled: ${again[*]}"
  fi
}

# install_packages <package…>: from the distribution. Its lists may be missing, or name files that the repository has replaced.
install_packages() {
  finish_packages
  if apt_get -y --no-install-recommends install "$@" 2>/dev/null; then return 0; fi
  refresh_packages
  require_packages "$@"
  apt_get -y --no-install-recommends install "$@"
}

# boot_files_command <kernel version>: the package's script builds the initramfs and updates the boot loader.
boot_files_command() {
  local owner
  if owner=$(dpkg-query -S "/boot/vmlinuz-$1" 2>/dev/null); then
    owner=${owner%%[:,]*}
    if [[ ! -s /boot/vmlinuz-$1 ]]; then
      echo "apt-get -y --reinstall install $owner"
    else
      echo "dpkg --force-confold --configure -a && dpkg-reconfigure $owner"
    fi
  else
    echo "update-initramfs -c -k $1"
  fi
}
