#!/usr/bin/env bash
# Purpose: collect apt and dpkg facts: held packages, and unmanaged sources, packages and pins.
# Inputs:  SOURCES   base URLs the host will need, one per line
# Effect:  none by itself

# Equivalent to "apt-mark showhold", which is slower because it reads all package lists.
# shellcheck disable=SC2016 # dpkg fills these in
held_packages() { dpkg-query -W -f '${db:Status-Want} ${Package}\n' | sed -n 's/^hold //p'; }

# package_programs: prints the directory from which package scripts are run
package_programs() { echo /var/lib/dpkg/info; }

# package_facts: reports pre-existing sources with the same URLs as the managed ones, and packages that installing containerd
# would remove. Managed sources are excluded, because apt rejects all sources if two have the same URL with different keys.
package_facts() {
  local parts=/etc/apt/sources.list.d others read file entry address suite package
  retired_sources '^(deb|URIs)' 'apt[.]kubernetes[.]io|packages[.]cloud[.]google[.]com/apt/? +kubernetes-' "$parts"/*.{list,sources}
  others=$(mktemp -d)
  for file in "$parts"/*; do
    if [[ -e $file && $file != */kubeone-* ]]; then ln -s "$file" "$others/"; fi
  done
  # shellcheck disable=SC2016 # apt fills these in
  if read=$(apt-get -o "Dir::Etc::sourceparts=$others" indextargets --no-release-info \
    --format '$(SOURCESENTRY)|$(REPO_URI)|$(RELEASE)' 2>&1); then
    while IFS='|' read -r entry address suite; do
      entry=${entry/#"$others"/"$parts"}
      fact sources "${entry%:*}" "$address $suite"
    done < <(grep -F "$SOURCES" <<<"$read" | sort -u || true)
  else
    fact sourcesError "$(sed -n "s|$others|$parts|g; s/^E: //p" <<<"$read" | head -1)"
  fi
  if [[ $(dpkg-query -W -f '${db:Status-Status}' containerd.io 2>/dev/null) != installed ]]; then
    # Use a pattern, because apt rejects the whole query if a name is not in any source.
    while read -r _ package _; do
      fact conflicts "$package"
    done < <(apt-get -o "Dir::Etc::sourceparts=$others" -qq -s remove '?installed ?name("^(containerd|runc)$")' 2>/dev/null | grep '^Remv ' || true)
    if ! read=$(apt-get -o "Dir::Etc::sourceparts=$others" check 2>&1) && [[ $read == *'unmet dependencies:'* ]]; then
      fact unmetDependency "$(sed -n '/unmet dependencies:/{n; s/^ *//; s/ : / /; s/  */ /g; p; q}' <<<"$read")"
    fi
  fi
  rm -rf "$others"
  while read -r file package; do fact pins "$package" "$file"; done < <(pinned_away)
}

# pinned_away: prints "FILE PACKAGES" for each apt pin that blocks a required package
pinned_away() {
  local file files=()
  for file in /etc/apt/preferences /etc/apt/preferences.d/*; do
    if [[ -f $file ]]; then files+=("$file"); fi
  done
  if ((${#files[@]} == 0)); then return 0; fi
  awk '
    FNR == 1 {packages = ""}
    tolower($1) == "package:" {packages = $2}
    tolower($1) == "pin-priority:" && $2 < 0 && packages ~ /^(kube|containerd|cri-tools|\*$)/ {print FILENAME, packages}
  ' "${files[@]}"
}

# updated_since <epoch seconds>: prints the packages that were unpacked later and take effect only after a reboot
updated_since() {
  local file files=()
  for file in /var/lib/dpkg/info/{libc6,systemd,dbus,dbus-broker,linux-firmware,intel-microcode,amd64-microcode}{,:*}.list; do
    if [[ -e $file ]]; then files+=("$file"); fi
  done
  if ((${#files[@]})); then find "${files[@]}" -newermt "@$1" -printf '%f\n' | sed 's/[:.].*//'; fi
}

automatic_reboots() {
  grep -qsiE '^ *Unattended-Upgrade::Automatic-Reboot +"(true|1|yes)"' /etc/apt/apt.conf.d/* && echo unattended-upgrades
}
