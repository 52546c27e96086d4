#!/usr/bin/env bash
# Purpose: functions that tell whether a host reaches the API endpoint and the sources of its software.
# Inputs:  SERVER     URL of the API endpoint
#          SOURCES    URLs the host will need, one a line
#          BRINGS_CA  true where the manifest has certificate authorities that the host may not know yet
#          HTTP_PROXY, HTTPS_PROXY, NO_PROXY   of the manifest, for the way to the sources; may be empty
# Effect:  none

# ask_endpoint: a load balancer may refuse connections until it has a backend; a guard knows what that means.
ask_endpoint() {
  local host=${SERVER#https://} said
  local port=${host##*:}
  host=${host%:*}
  # shellcheck disable=SC2016 # for the other shell
  if ! said=$(timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "${host//[\[\]]/}" "$port" 2>&1); then
    said=${said##*: }
    foreign NOBODY "$SERVER" "${said:-no answer}"
  elif said=$(curl -ksS --noproxy '*' --max-time 5 "$SERVER/version" 2>&1); then
    if [[ $said =~ \"(gitVersion|kind)\":\ *\"(v|Status\") ]]; then foreign ANSWERED "$SERVER"; else foreign NOT_THE_API "$SERVER" "ends TLS itself"; fi
  elif [[ $said == *'wrong version number'* ]]; then
    foreign NOT_THE_API "$SERVER" "does not speak TLS"
  fi
}

# ask_sources: by the way that jobs will take. They have the manifest's proxy or systemd's, not that of a login.
ask_sources() {
  local url variable
  unset http_proxy https_proxy no_proxy all_proxy ALL_PROXY
  # shellcheck disable=SC2153 # one proxy for each
  if [[ -n $HTTP_PROXY$HTTPS_PROXY ]]; then
    export HTTPS_PROXY NO_PROXY http_proxy=$HTTP_PROXY
  else
    while read -r variable; do export "${variable?}"; done < <(systemctl show-environment | grep -iE '^[a-z]+_proxy=[^$]' || true)
  fi
  while read -r url; do
    if [[ -n $url ]]; then ask_source "$url" & fi
  done <<<"$SOURCES"
  wait
}

# ask_source <url>: any HTTP answer counts, but for images: one that is not there is a version that nobody published. Whom
# containerd trusts is for its own configuration to say.
ask_source() {
  local said trust=--no-insecure kinds=application/vnd.oci.image.index.v1+json,application/vnd.oci.image.manifest.v1+json
  kinds+=,application/vnd.docker.distribution.manifest.list.v2+json,application/vnd.docker.distribution.manifest.v2+json
  if [[ $BRINGS_CA == true || $1 == */v2/* ]]; then trust=--insecure; fi
  if ! said=$(curl "$trust" -sSL -o /dev/null -w '%{http_code}' --max-time 8 -H "Accept: $kinds" "$1" 2>&1); then
    say unreachable "$1 ($(sed -nE 's/ after [0-9]+ m[a-z]*//; s,//[^/]*@,//,; s/.*curl: \([0-9]+\) //p' <<<"$said"))"
  elif [[ $said == 404 && $1 == */manifests/* ]]; then
    say unreachable "$1 (there is no such version)"
  fi
}
