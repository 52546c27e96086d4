#!/usr/bin/env bash
# Purpose: functions that make the packages of a bundle a repository of dnf, and that find out what a host lacks.
# Inputs:  none
# Effect:  none by itself
# shellcheck disable=SC2154 # of functions.sh

# primary_entry <directory> <DIGEST/NAME>: prints what createrepo would, which hosts do not have
primary_entry() {
  local format='package\t%{NAME}\t%{ARCH}\t%{EVR}\n[file\t%{FILENAMES}\n]' kind
  for kind in PROVIDE REQUIRE CONFLICT OBSOLETE; do
    format+="[${kind,,}s\t%{${kind}NAME}\t%{${kind}FLAGS:depflags}\t%{${kind}VERSION}\n]"
  done
  rpm -qp --nosignature --qf "$format" "$1/$2" | awk -F '\t' -v path="$2" -v size="$(stat -c %s "$1/$2")" '
    function text(raw) {gsub(/&/, "\\&amp;", raw); gsub(/</, "\\&lt;", raw); gsub(/"/, "\\&quot;", raw); return raw}
    function version(evr, epoch, at) {
      epoch = 0
      if (at = index(evr, ":")) {epoch = substr(evr, 1, at - 1); evr = substr(evr, at + 1)}
      at = index(evr, "-")
      return " epoch=\"" epoch "\" ver=\"" (at ? substr(evr, 1, at - 1) "\" rel=\"" substr(evr, at + 1) : evr) "\""
    }
    BEGIN {flags["="] = "EQ"; flags["<"] = "LT"; flags["<="] = "LE"; flags[">"] = "GT"; flags[">="] = "GE"}
    $1 == "package" {
      print "<package type=\"rpm\"><name>" $2 "</name><arch>" $3 "</arch><version" version($4) "/>"
      print "<checksum type=\"sha256\" pkgid=\"YES\">" substr(path, 1, 64) "</checksum><size package=\"" size "\"/>"
      print "<location href=\"" path "\"/><format>"
      next
    }
    $1 == "file" {if ($2 ~ /bin\/|^\/etc\//) print "<file>" text($2) "</file>"; next}
    $2 !~ /^rpmlib\(/ {
      entries[$1] = entries[$1] "<rpm:entry name=\"" text($2) "\"" ($3 in flags ? " flags=\"" flags[$3] "\"" version($4) : "") "/>"
    }
    END {for (kind in entries) print "<rpm:" kind ">" entries[kind] "</rpm:" kind ">"; print "</format></package>"}'
}

# use_bundle <directory>: signatures were verified when the bundle was created, and digests when its packages arrived. A signing
# key could expire on a host that cannot renew it.
use_bundle() {
  local package digest primary=$1/repodata/primary.xml
  install -d -m 755 "${primary%/*}"
  {
    echo '<metadata xmlns="http://linux.duke.edu/metadata/common" xmlns:rpm="http://linux.duke.edu/metadata/rpm">'
    for package in "$1"/*/*.rpm; do
      primary_entry "$1" "${package#"$1"/}" ||
        fail --decision "${package##*/} is not a valid package" "correct the directory of packages, then create the bundle again"
    done
    echo '</metadata>'
  } >"$primary"
  digest=$(sha256sum <"$primary")
  printf '%s\n' '<repomd xmlns="http://linux.duke.edu/metadata/repo"><data type="primary">' \
    "<checksum type=\"sha256\">${digest%% *}</checksum><location href=\"repodata/primary.xml\"/></data></repomd>" >"${primary%/*}/repomd.xml"
  write_file "$bundle_source" 0644 "$(printf '%s\n' '[kubeone-bundle]' 'name=bundle, configured by kubeone' "baseurl=file://$1" \
    gpgcheck=0 repo_gpgcheck=0 metadata_expire=0 module_hotfixes=1)"$'\n' || true
  prefer_bundle
  if ! rpm -q python3-dnf-plugin-versionlock >/dev/null 2>&1; then
    install_packages python3-dnf-plugin-versionlock
    changed "versionlock plugin installed"
  fi
}

uses_bundle() { [[ -e $bundle_source && ! -e $KUBERNETES_REPOSITORY_FILE && ! -e $CONTAINERD_REPOSITORY_FILE ]]; }

installed_names() { rpm -qa --qf '[%{PROVIDENAME}\n]'; }

# offered_names <name…>: a repository that fails offers nothing
offered_names() {
  local IFS=,
  { timeout 90 dnf -q --refresh --setopt='*.skip_if_unavailable=1' --setopt='*.timeout=10' --setopt='*.retries=1' \
    repoquery --provides --whatprovides "$*" || true; } | awk '{print $1}'
}
