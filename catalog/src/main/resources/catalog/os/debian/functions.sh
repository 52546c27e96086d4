#!/usr/bin/env bash
# Purpose: what the scripts of this family share: apt and dpkg after an installation that was cut off.
# Inputs:  KUBERNETES_VERSION   wanted, where a script has it
# Effect:  none by itself

# After apt, Ubuntu's needrestart would restart every service with an old library: the operator's, and this job.
export NEEDRESTART_SUSPEND=1

# Where it is told who is waited for, also from within functions whose output is read.
exec {progress}>&1

# unlocked <command…>: runs it again while somebody else holds a lock of apt, dpkg or debconf, for five minutes at most, and says
# who. DPkg::Lock::Timeout waits in silence, and for dpkg's locks only.
unlocked() {
  local deadline=$((SECONDS + 300)) errors code lock told=
  errors=$(mktemp)
  while true; do
    code=0
    "$@" 2>"$errors" || code=$?
    lock=$(grep -m1 -oE 'Could not get lock .*|[^:]* locked by (another|.* process).*' "$errors" || true)
    if ((code == 0 || SECONDS >= deadline)) || [[ -z $lock ]]; then break; fi
    if [[ $lock != "$told" ]]; then echo "kubeone: waiting, for five minutes at most: $lock" >&"$progress"; fi
    told=$lock
    read -rt 1 <> <(:) || true
  done
  cat "$errors" >&2
  rm -f "$errors"
  if ((code != 0)) && [[ -n $lock ]]; then
    fail "somebody else has used apt for five minutes: $lock" "see what it does, or wait for its end; then retry"
  fi
  return "$code"
}

apt_get() { unlocked apt-get -qq -o DPkg::Lock::Timeout=0 -o Acquire::Retries=3 "$@"; }

# unhold <package…>: those of them that are held
unhold() {
  local holding
  # shellcheck disable=SC2016 # dpkg fills these in
  mapfile -t holding < <(dpkg-query -W -f '${db:Status-Want} ${Package}\n' "$@" 2>/dev/null | sed -n 's/^hold //p')
  if ((${#holding[@]})); then unlocked apt-mark -qq unhold "${holding[@]}" >/dev/null; fi
}

# write_keyring <path> <armored key>
write_keyring() {
  install -d -m 755 "${1%/*}" || exit 1
  gpg --batch --yes --dearmor -o "$1.kubeone-new" <<<"$2" || exit 1
  chmod 644 "$1.kubeone-new" || exit 1
  mv -f "$1.kubeone-new" "$1" || exit 1
}

# renew_keyring <list of ours>: fetches the key of its repository again. Without TLS only a renewed copy of the same key is accepted.
renew_keyring() {
  local key url armored
  if [[ ! $(<"$1") =~ signed-by=([^]\ ]+)\]\ ([^\ ]+)\ (/?) ]]; then return 1; fi
  key=${BASH_REMATCH[1]} url=${BASH_REMATCH[2]%/}/gpg
  if [[ -n ${BASH_REMATCH[3]} ]]; then url=${url%gpg}Release.key; fi
  armored=$(signing_key "$url") || exit 1
  if [[ $url != https://* && -s $key && $(key_fingerprint <"$key") != "$(key_fingerprint <<<"$armored")" ]]; then
    fail --decision "$url serves another signing key than the one in $key, and the connection is not encrypted" \
      "verify the new fingerprint $(key_fingerprint <<<"$armored") with the repository's maintainers; then rm $key on the host and retry"
  fi
  write_keyring "$key" "$armored"
  changed "$key renewed"
}

refresh_source() {
  apt_get -o "Dir::Etc::sourcelist=$1" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any update 2>&1
}

# refresh_packages <file…>: the lists of these sources must be had. Those of others are refreshed too; one that fails is
# told, and is no reason to stop: it was like that before. If a source of ours fails on its signature, its key is fetched again.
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
      "correct what apt names: the way there (apt-config dump | grep -i proxy shows its proxy), the host's clock, or the file and its key"
  done
  if [[ $renewed == false ]]; then echo "kubeone: some package sources of the host's own cannot be read; they are not needed"; fi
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
      fail "no package source of the host offers $package" \
        "check the version in the manifest; apt-get update && apt-cache madison ${package%%=*} on the host lists errors and available versions"
  done
}

# installed_version <package>: of a Debian package that is there whole; of one whose installation was cut off, nothing.
installed_version() {
  local state
  if state=$(dpkg-query -W -f '${db:Status-Status} ${Version}' "$1" 2>/dev/null) && [[ $state == "installed "* ]]; then
    echo "${state#installed }"
  fi
}

# configure_packages: false where dpkg itself cannot work (exit code 2); what cannot be configured is apt's to report.
configure_packages() {
  local code=0
  unlocked dpkg --force-confold --configure -a || code=$?
  ((code != 2))
}

# broken_packages: of our own, "name=version" of each that dpkg was cut off while it unpacked, and refuses to configure.
broken_packages() {
  dpkg-query -W -f '${db:Status-Eflag} ${Package}=${Version}\n' |
    sed -nE 's/^reinstreq ((containerd\.io|kubelet|kubeadm|kubectl|kubernetes-cni|cri-tools)=.+)$/\1/p'
}

# obtainable <name=version>: the version on record, if a repository still has it; in the middle of an upgrade the lists
# lead to the next release already, and then it is the wanted one, or whatever there is.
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

# finish_packages: finishes what a reboot cut off on a Debian host; apt refuses to do anything before. What was cut off
# in the middle of its files is installed again; if somebody else was at it and has ended meanwhile, that does no harm.
finish_packages() {
  local broken package
  local -a again=()
  if [[ -n $(ls /var/lib/dpkg/updates) ]]; then
    configure_packages ||
      fail "dpkg cannot finish an installation that was cut off: $(dpkg --configure -a 2>&1 | tail -2 | paste -sd ' ')" "run dpkg --configure -a on the host, see what it says, then retry"
    changed "an installation that was cut off is finished"
  fi
  mapfile -t broken < <(broken_packages)
  if ((${#broken[@]} > 0)); then
    for package in "${broken[@]}"; do again+=("$(obtainable "$package")"); done
    apt_get -y -o Dpkg::Options::=--force-confold \
      --reinstall --allow-change-held-packages --allow-downgrades install "${again[@]}"
    changed "what was cut off is reinstalled: ${again[*]}"
  fi
}
