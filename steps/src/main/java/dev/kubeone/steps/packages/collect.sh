#!/usr/bin/env bash
# Purpose: collects the state that affects package installation, and probes the sources of software that is not installed yet.
# Inputs:  SOURCES    URLs that the host needs, one per line
#          WANTED     the Kubernetes version, without a leading v
#          BRINGS_CA  true if the manifest has CAs that the host may not trust yet
#          HTTP_PROXY, HTTPS_PROXY, NO_PROXY   from the manifest; may be empty
#          PROXY_LOGIN   optional secret: the percent-encoded user:password of both proxies
# Family:  held_packages   prints the packages that are held at their version, one per line
#          package_facts   optional: reports sources, retiredSources, sourcesError, conflicts, pins and unmetDependency, see PackagesCheck
# Effect:  none

# ask_sources: uses the same proxy as jobs, which is the manifest's or systemd's, not that of the login shell.
ask_sources() {
  local url variable login=${PROXY_LOGIN:+${PROXY_LOGIN:-}@}
  unset http_proxy https_proxy no_proxy all_proxy ALL_PROXY
  # shellcheck disable=SC2153 # one proxy for each
  if [[ -n $HTTP_PROXY$HTTPS_PROXY ]]; then
    export HTTPS_PROXY=${HTTPS_PROXY/:\/\//"://$login"} NO_PROXY http_proxy=${HTTP_PROXY/:\/\//"://$login"}
  else
    while read -r variable; do export "${variable?}"; done < <(systemctl show-environment | grep -iE '^[a-z]+_proxy=[^$]' || true)
  fi
  while read -r url; do
    if [[ -n $url ]]; then ask_source "$url" & fi
  done <<<"$SOURCES"
  wait
}

# ask_source <url> [seconds]: any HTTP response counts, except that a 404 for an image means that the version is not published. Registry
# certificates are not verified here because containerd has separate trust settings.
ask_source() {
  local said code=0 trust=--no-insecure kinds=application/vnd.oci.image.index.v1+json,application/vnd.oci.image.manifest.v1+json
  kinds+=,application/vnd.docker.distribution.manifest.list.v2+json,application/vnd.docker.distribution.manifest.v2+json
  if [[ $BRINGS_CA == true || $1 == */v2/* ]]; then trust=--insecure; fi
  said=$(curl "$trust" -sSL -o /dev/null -w '%{http_code} %{time_connect}' --connect-timeout 15 --max-time "${2:-8}" \
    -H "Accept: $kinds" "$1" 2>&1) || code=$?
  if ((code == 28)) && [[ -z ${2:-} ]]; then
    # All hosts ask at once, so one timeout does not show that the source is unreachable.
    ask_source "$1" 30
  elif ((code == 28)) && [[ ${said##* } == *[1-9]* ]]; then
    # A timeout after the TCP handshake is not caused by DNS or the firewall.
    say unreachable "$1 (connected, but no response within $2 s)"
  elif [[ $said =~ (response|HTTP\ code)\ 40[17]|^407 ]]; then
    # Some proxies answer a wrong password with 401.
    say unreachable "$1 (proxy authentication required)"
  elif ((code != 0)); then
    say unreachable "$1 ($(sed -nE 's/ after [0-9]+ m[a-z]*//; s,//[^/]*@,//,; s/.*curl: \([0-9]+\) //p' <<<"$said"))"
  elif [[ $said == 404\ * && $1 == */manifests/* ]]; then
    say unreachable "$1 (version not found)"
  fi
}

# shadowing: files of an installation from archives that take precedence over those of packages. A running containerd is in use.
shadowing() {
  local path name=shadowing units=(/etc/systemd/system /usr/local/lib/systemd/system)
  for path in /usr/local/{sbin,bin}/{kubelet,kubeadm,kubectl,crictl} "${units[@]/%//kubelet.service}" \
    "${units[@]/%//kubelet.service.d/10-kubeadm.conf}"; do
    if [[ -e $path && ! $path -ef /usr/bin/${path##*/} ]]; then fact shadowing "$path"; fi
  done
  if unit_active containerd; then name=conflicts; fi
  for path in /usr/local/{sbin,bin}/{containerd,containerd-shim-runc-v2,ctr} "${units[@]/%//containerd.service}"; do
    if [[ -e $path && ! $path -ef /usr/bin/${path##*/} ]]; then fact "$name" "$path"; fi
  done
}

is_binary() {
  local magic
  [[ -f $1 ]] && read -rN 4 magic <"$1" && [[ $magic == $'\x7fELF' ]]
}

# unpackaged: the binaries that a node runs instead of the packaged ones, and the files that belong to them. A script that wraps a
# packaged binary does not count.
unpackaged() {
  local unit process path
  while read -r unit process; do
    if [[ ! -e /proc/$process/exe || /proc/$process/exe -ef /usr/bin/$unit ]]; then continue; fi
    path=$(readlink "/proc/$process/exe") || continue # it has just exited
    path=${path% (deleted)}
    # While a service starts, its main process is still systemd.
    if [[ $path == /usr/bin/* || ${path##*/} != "$unit"* ]]; then continue; fi
    if [[ $unit == kubelet ]]; then
      fact unpackagedKubernetes "$path"
      continue
    fi
    fact unpackagedRuntime "$path"
    for path in "${path%/*}"/{containerd-shim-runc-v2,ctr} {/etc,/usr/local/lib}/systemd/system/containerd.service; do
      if [[ -f $path ]]; then fact unpackagedRuntime "$path"; fi
    done
  done < <(systemctl show -p Id -p MainPID containerd kubelet |
    awk -F '[=.]' '{value[$1] = $2} $1 != "" && ++n % 2 == 0 {print value["Id"], value["MainPID"]}')
  for path in /usr/local/{sbin,bin}/{runc,kubeadm}; do
    if ! is_binary "$path" || [[ $path -ef /usr/bin/${path##*/} || $path -ef /usr/sbin/${path##*/} ]]; then continue; fi
    if [[ $path == */runc ]]; then fact unpackagedRuntime "$path"; else fact unpackagedKubernetes "$path"; fi
  done
}

# retired_sources <pattern of a line with a source> <pattern of Google's former repositories> <file…>: reports the files that list
# nothing but those, or the repositories of releases before 1.33.
retired_sources() {
  local file line found retired="://($2|pkgs[.]k8s[.]io/core:/stable:/v1[.](2[0-9]|3[0-2])/)"
  for file in "${@:3}"; do
    if [[ ! -f $file || ${file##*/} == kubeone-* ]]; then continue; fi
    found=false
    while read -r line || [[ -n $line ]]; do
      if [[ ! $line =~ $1 ]]; then continue; fi
      if [[ ! $line =~ $retired ]]; then continue 2; fi
      found=true
    done <"$file"
    if [[ $found == true ]]; then fact retiredSources "$file"; fi
  done
}

if ! kubelet_is "$WANTED" && has curl; then ask_sources & fi
if declare -F held_packages >/dev/null; then
  held=$(held_packages)
  for package in $held; do say software.held "$package"; done
fi
if declare -F package_facts >/dev/null; then
  package_facts
  if is_node; then unpackaged; else shadowing; fi
fi
wait
