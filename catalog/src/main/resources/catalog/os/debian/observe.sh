#!/usr/bin/env bash
# Purpose: what apt and dpkg tell of a host: packages held at their version, and what is not ours.
# Inputs:  SOURCES   base URLs the host will need, one a line
# Effect:  none by itself

# As "apt-mark showhold", which reads all lists of packages first.
# shellcheck disable=SC2016 # dpkg fills these in
held_packages() { dpkg-query -W -f '${db:Status-Want} ${Package}\n' | sed -n 's/^hold //p'; }

# package_programs: where it runs scripts of packages
package_programs() { echo /var/lib/dpkg/info; }

# package_facts: package sources of the same places as ours; what goes when containerd's package comes, as apt would do it.
# Apt reads the sources without ours: beside one of the same address under another key it would read none.
package_facts() {
  local parts=/etc/apt/sources.list.d others read file entry address suite package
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
    # By pattern: for a name that none of its sources has, apt would refuse the whole question.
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

# pinned_away: files with which apt never installs what a node needs: "FILE PACKAGES"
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
