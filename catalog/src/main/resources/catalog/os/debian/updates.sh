#!/usr/bin/env bash
# Purpose: functions that list, download and install package updates with apt.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2016 # dpkg fills these in

update_options=(-y --no-remove --no-install-recommends --mark-auto -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold)

# without_kubernetes <source file>: prints its other entries. Kubernetes is never updated here, and the key of its source expires.
without_kubernetes() {
  local entry='(/core:/(stable|prerelease):/v1|kubernetes-xenial)'
  if [[ $1 == *.sources ]]; then
    awk -v RS= -v ORS='\n\n' -v entry="(^|\\n)[^#\\n]*$entry" '$0 !~ entry' "$1"
  else
    sed -E "s,^[^#]*$entry.*,," "$1"
  fi
}

# sources_named_in <error of apt>: prints the files with a source whose URL it contains
sources_named_in() {
  local entry url
  apt-get indextargets --no-release-info --format '$(SOURCESENTRY)|$(REPO_URI)' 2>/dev/null | while IFS='|' read -r entry url; do
    if [[ $1 == *"${url%/}"[/\ ]* ]]; then echo "${entry%:*}"; fi
  done | sort -u | paste -sd ' '
}

refresh_updates() {
  local others file output error code=0
  others=$(mktemp -d)
  mkdir "$others/sources.list.d"
  for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.{list,sources}; do
    if [[ -f $file && $file != "$KUBERNETES_REPOSITORY_FILE" ]]; then without_kubernetes "$file" >"$others/${file#/etc/apt/}" || exit 1; fi
  done
  output=$(apt_get -o "Dir::Etc::sourcelist=$others/sources.list" -o "Dir::Etc::sourceparts=$others/sources.list.d" -o APT::Get::List-Cleanup=0 \
    -o APT::Update::Error-Mode=any -o Acquire::http::Timeout=20 -o Acquire::https::Timeout=20 update 2>&1) || code=$?
  rm -rf "$others"
  if ((code != 0)); then
    error=$(sed -n '/^[EW]: /{s///p; q}' <<<"${output//"$others"//etc/apt}")
    file=$(sources_named_in "$error") || true # apt names a malformed file itself
    fail "apt-get update failed: $error" "fix or remove that package source${file:+ in $file} on the host"
  fi
}

# save_package_lists <directory>
save_package_lists() {
  rm -rf "$1/lists" "$1"/*.bin
  install -d -m 755 "$1"/{lists,archives}{,/partial}
  find /var/lib/apt/lists/ -maxdepth 1 -xtype f ! -name lock -exec cp -pLt "$1/lists" {} +
}

# use_package_cache <directory>: makes the other functions use the saved lists, and keep their downloads there
use_package_cache() { update_options+=(-o "Dir::State::lists=$1/lists" -o "Dir::Cache=$1"); }

# simulate <arguments of apt-get…>: prints "NAME INSTALLED VERSION" for each package that it would unpack, with - for a new one
simulate() {
  local output
  output=$(apt-get -qq -s "${update_options[@]}" "$@" 2>&1) ||
    fail --decision "apt cannot resolve the updates: $(grep -E '^(E:| )' <<<"$output" | sed -n 1,3p | paste -sd ' ')" \
      "if the repository has changed, cancel the run and plan again; otherwise run apt-get -s upgrade on the host and fix what it reports"
  sed -nE 's/^Inst ([^ ]+) \[([^]]+)\] \(([^ ]+) .*/\1 \2 \3/p; s/^Inst ([^ ]+) \(([^ ]+) .*/\1 - \2/p' <<<"$output"
}

# has_security_update <name> <installed version>: the candidate can be an ordinary update that includes a security fix.
has_security_update() {
  local version source
  while IFS='| ' read -r _ version source; do
    if [[ $source == *-security* ]] && dpkg --compare-versions "$version" gt "$2"; then return 0; fi
  done < <(apt-cache madison "$1")
  return 1
}

# unfinished_packages: prints "NAME unfinished VERSION" for each package whose installation failed or was interrupted
unfinished_packages() {
  dpkg-query -W -f '${db:Status-Status} ${binary:Package} ${Version}\n' |
    sed -nE 's/^(half-[a-z]+|unpacked|triggers-[a-z]+) ([^ ]+) /\2 unfinished /p'
}

# list_updates <true for security updates only> <package to omit…>: prints "NAME INSTALLED VERSION"
list_updates() {
  local available name installed version wanted=()
  refresh_updates
  available=$(simulate --with-new-pkgs upgrade) || exit 1
  while read -r name installed version; do
    if [[ -z $name || $installed == - || " ${*:2} " == *" ${name%:*} "* ]]; then continue; fi
    if [[ $1 != true ]] || has_security_update "$name" "$installed"; then wanted+=("$name=$version"); fi
  done <<<"$available"
  if ((${#wanted[@]})); then simulate install "${wanted[@]}"; fi
  unfinished_packages
}

# kept_back_updates: prints "NAME security" or "NAME other" for each update that is held, phased, or needs a removal
kept_back_updates() {
  local output name
  output=$(apt-get -s --with-new-pkgs -o APT::Get::Show-Versions=0 upgrade) || return
  while read -r name; do
    if has_security_update "$name" "$(installed_version "$name")"; then echo "$name security"; else echo "$name other"; fi
  done < <(awk '/^[^ ]/ {inside = /kept back:|due to phasing:/; next} inside {for (i = 1; i <= NF; i++) print $i}' <<<"$output")
}

# newer_containerd: prints "NAME VERSION" for each version that is newer than the installed package, the newest last
newer_containerd() {
  local installed version
  installed=$(installed_version containerd.io)
  if [[ -z $installed ]]; then return 0; fi
  apt-cache madison containerd.io | while IFS='| ' read -r _ version _; do
    if dpkg --compare-versions "$version" gt "$installed"; then echo "containerd.io $version"; fi
  done | sort -uV
}

# despite_hold <NAME=VERSION…>: prints the option that lets apt update containerd, if that is among them
despite_hold() { echo "-oAPT::Get::allow-change-held-packages=$([[ " $*" == *' containerd.io='* ]] && echo true || echo false)"; }

# hold_containerd: apt releases the hold of a package that it updates.
hold_containerd() { unlocked apt-mark -qq hold containerd.io; }

# pending_updates <NAME=VERSION…>: prints those that are not installed in that or a later version
pending_updates() {
  local update state installed
  for update in "$@"; do
    read -r state installed < <(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "${update%%=*}" 2>/dev/null) || state=
    if [[ $state != @(installed|unpacked|half-configured|triggers-*) ]] || dpkg --compare-versions "$installed" lt "${update#*=}"; then
      echo "$update"
    fi
  done
}

# resolve_updates <NAME=VERSION…>: prints "NAME INSTALLED VERSION" for everything that their installation would change
resolve_updates() { simulate "$(despite_hold "$@")" install "$@"; }

remove_old_kernels_command() { echo "apt-get autoremove --purge"; }

# download_updates <NAME=VERSION…>: with dpkg's lock, apt would refuse to work after an interrupted installation. Completing that
# runs the scripts of packages, so it must wait for the drain.
download_updates() { apt_get "${update_options[@]}" -o Debug::NoLocking=1 "$(despite_hold "$@")" --download-only install "$@"; }

# install_updates [NAME=VERSION…]: also completes an installation that failed or was interrupted
install_updates() {
  if [[ -n $(ls /var/lib/dpkg/updates) ]]; then configure_packages || return; fi
  if (($#)); then apt_get "${update_options[@]}" "$(despite_hold "$@")" install "$@" || return; fi
  unlocked dpkg --force-confdef --force-confold --configure -a
}

# update_errors <log>: a package's script prints its reason just before dpkg's error.
update_errors() { grep -m1 -B1 -A1 -E '^dpkg: error' "$1" || grep -m2 '^E: ' "$1" || tail -n 2 "$1"; }
