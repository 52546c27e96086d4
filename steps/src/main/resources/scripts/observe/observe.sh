#!/usr/bin/env bash
# Purpose: look at a host and print what is seen as key=value lines; changes nothing.
# Inputs:  FILES     paths whose SHA-256 is wanted, one a line
#          FLAGS     a line for each part of a control plane: its name, and names of flags as a regular expression
#          PORTS     TCP ports to look for listeners on, separated by spaces
#          MODULES   kernel modules to look for, separated by spaces
#          SYSCTLS   names of settings to read, separated by spaces
#          NETWORKS  of pods and Services, separated by spaces; SERVICES those of Services alone
#          SOURCES   URLs the host will need, one a line; asked for only where software is still to be installed
#          ENDPOINT  name or address of the API endpoint, which the host must be able to resolve; SERVER its URL
#          WANTED    Kubernetes version wanted, without a leading v
#          and those of observe/foreign.sh and observe/reach.sh
# Family:  held_packages      prints the packages that are held at their version, one a line
#          foreign_packages   where there is one: see observe/foreign.sh
# Effect:  none
set -euo pipefail
export LC_ALL=C

say() { printf '%s=%s\n' "$1" "${2//$'\n'/ }"; }

say clock.ms "$(date +%s%3N)"

# ---- operating system
(
  # shellcheck source=/dev/null
  . /etc/os-release
  say os.id "${ID:-}"
  say os.versionId "${VERSION_ID:-}"
  say os.codename "${VERSION_CODENAME:-}"
  say os.name "${PRETTY_NAME:-}"
)

# ---- machine
# A program that is started takes milliseconds, and a small host has other work: what bash can read is read by bash.
read -r kernel architecture < <(uname -rm)
case $architecture in
  x86_64) say machine.architecture amd64 ;;
  aarch64) say machine.architecture arm64 ;;
  *) say machine.architecture "$architecture" ;;
esac
say machine.cpus "$(getconf _NPROCESSORS_ONLN)"
while read -r name value _; do
  if [[ $name == MemTotal: ]]; then say machine.memoryMb $((value / 1024)); fi
done </proc/meminfo
# Images and volumes may have disks of their own, and the fullest one decides.
free=
while read -r _ _ _ available _; do
  if [[ $available == [0-9]* && (-z $free || $available -lt $free) ]]; then free=$available; fi
done < <(df -Pm /var /var/lib/containerd /var/lib/kubelet 2>/dev/null || true)
say machine.freeDiskMb "$free"
# Its first line is a heading.
if [[ -r /proc/swaps ]] && { read -r _ && read -r _; } </proc/swaps; then say machine.swap true; fi
hostname=$(</proc/sys/kernel/hostname)
say machine.hostname "$hostname"
say machine.machineId "$(cat /etc/machine-id 2>/dev/null || true)"
say machine.bootId "$(</proc/sys/kernel/random/boot_id)"
say machine.kernel "$kernel"
if [[ -e /sys/fs/cgroup/cgroup.controllers ]]; then say machine.cgroupVersion 2; else say machine.cgroupVersion 1; fi
if ((EUID == 0)); then say machine.root true; fi

# What tries connections between hosts takes ports for a moment, and a second look may come in it.
trying=false
for unit in /sys/fs/cgroup/{,systemd/}system.slice/kubeone-listen.service; do
  if [[ -e $unit ]]; then trying=true; fi
done
# Of a host that is no node yet also all others that pods of the node's own network would meet: on every address, and on the
# loopback but for name servers, beside which others may listen. The kernel writes ports in hex; state 0A is LISTEN.
taken=
while read -r port address; do
  port=$((16#${port:-0}))
  if [[ " $PORTS " == *" $port "* ]]; then
    if [[ $trying == true ]]; then continue; fi
  elif [[ -e /etc/kubernetes/kubelet.conf || $port -ge 32768 || ! $address =~ ^(0+|0100007F)$ ||
    ($address == 0100007F && $port == 53) ]]; then
    continue
  fi
  if [[ " $taken" != *" $port "* ]]; then
    say machine.listening "$port"
    taken+="$port "
  fi
done < <(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '$4 == "0A" {split($2, a, ":"); print a[2], a[1]}')

builtin=/lib/modules/$kernel/modules.builtin
for module in $MODULES; do
  if [[ -d /sys/module/$module ]] || grep -qs "/$module\.ko" "$builtin"; then say machine.module "$module"; fi
done
for name in $SYSCTLS; do
  path=/proc/sys/${name//.//}
  if [[ -r $path ]]; then
    value=$(<"$path")
    say "sysctl.$name" "${value//$'\t'/ }"
  fi
done

# ---- software
export PATH=$PATH:/usr/local/bin:/opt/bin
kubelet=
while read -r program _ version; do
  say "software.$program" "$version"
  if [[ $program == kubelet ]]; then kubelet=${version:?kubelet --version says nothing}; fi
done < <(program_versions)
if [[ -x /opt/cni/bin/loopback ]]; then say software.cniPlugins true; fi
if declare -F held_packages >/dev/null; then
  held=$(held_packages)
  for package in $held; do say software.held "$package"; done
fi
# One question for all units: "containerd active enabled", a line each.
units=$(systemctl show -p Id -p ActiveState -p UnitFileState containerd kubelet firewalld systemd-resolved 2>/dev/null |
  awk -F= '$1 == "Id" {sub(/\.service$/, "", $2); id = $2} $1 == "ActiveState" {state = $2} $1 == "UnitFileState" {print id, state, $2}' || true)
# Without this, the units would count as stopped and be repaired.
if [[ -z $units && -d /run/systemd/system ]]; then
  echo "could not check the state of containerd and the kubelet: systemctl show failed" >&2
  exit 1
fi
while read -r unit state file; do
  if [[ $unit != containerd && $unit != kubelet ]]; then continue; fi
  if [[ $state == active || $state == reloading ]]; then say software.active "$unit"; fi
  # Those that "systemctl is-enabled" takes for enabled.
  case $file in enabled | enabled-runtime | static | alias | indirect | generated | transient) say software.enabled "$unit" ;; esac
done <<<"$units"

# ---- cluster
kubernetes=/etc/kubernetes
if [[ -e $kubernetes/admin.conf ]]; then say cluster.adminConf true; fi
if [[ -e $kubernetes/kubelet.conf ]]; then say cluster.kubeletConf true; fi
# shellcheck disable=SC2154 # of kubernetes/static-pods.sh
for name in "${control_plane[@]}"; do
  manifest=$kubernetes/manifests/$name.yaml
  if [[ -e $manifest ]]; then
    say cluster.staticPod "$name"
    # The tag of the first image; a registry's port and a digest do not count.
    version=$(sed -nE '/^ +(- )?image: *"?[^ "@]*:v?([^:/"@ ]+)("|@.*)?$/ {s//\2/p; q}' "$manifest")
    if [[ -n $version ]]; then say "component.$name" "$version"; fi
    # The kernel cuts a process's name at 15 characters.
    if no_process "${name:0:15}"; then foreign STOPPED "$name" "$(last_error "$name")"; fi
  fi
done
if [[ -e $kubernetes/manifests/kube-controller-manager.yaml ]]; then
  sed -nE 's/^ *- --cluster-cidr=(.*)$/cluster.podSubnet=\1/p; s/^ *- --service-cluster-ip-range=(.*)$/cluster.serviceSubnet=\1/p' \
    "$kubernetes/manifests/kube-controller-manager.yaml"
fi
if [[ -d /var/lib/etcd/member ]]; then say cluster.etcdData true; fi
if [[ -s $kubernetes/pki/ca.crt ]]; then
  # People write notes beside a certificate, and kubeadm does not hand them on.
  read -r digest _ < <(sed -n '/^-----BEGIN/,/^-----END/p' $kubernetes/pki/ca.crt | sha256sum)
  say cluster.caHash "$digest"
fi
for config in "$kubernetes/admin.conf" "$kubernetes/kubelet.conf"; do
  if [[ -s $config ]]; then
    say cluster.server "$(sed -nE '/^ *server: *(.*)$/ {s//\1/p; q}' "$config")"
    break
  fi
done
# The name that the node was registered with, and the one that the kubelet would use if it registered now.
certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
if grep -qs "$certificate" "$kubernetes/kubelet.conf" && command -v openssl >/dev/null &&
  ! openssl x509 -noout -checkend 0 -in "$certificate" >/dev/null 2>&1; then
  say cluster.expired true
fi
node=
if [[ -s $certificate && -e $kubernetes/kubelet.conf ]] && command -v openssl >/dev/null; then
  node=$(certificates "$certificate" 2>/dev/null | sed -nE 's/^ *Subject:.*CN ?= ?system:node:([^ ,]+).*/\1/p' || true)
  say cluster.nodeName "$node"
  now=$(sed -nE 's/.*--hostname-override=([^" ]+).*/\1/p' /var/lib/kubelet/kubeadm-flags.env 2>/dev/null || true)
  if [[ -z $now ]]; then now=$hostname; fi
  if [[ -n $node && ${now,,} != "$node" ]]; then say cluster.registersAs "${now,,}"; fi
fi
say cluster.cloudProvider "$(sed -nE 's/.*--cloud-provider=([^" ]+).*/\1/p' /var/lib/kubelet/kubeadm-flags.env 2>/dev/null || true)"
if grep -qs '^serverTLSBootstrap: true' /var/lib/kubelet/config.yaml && ! serves_on; then say cluster.awaitsCertificate true; fi
# containerd takes the first one by name.
first=
for network in /etc/cni/net.d/*.{conf,conflist,json}; do
  if [[ -e $network && (-z $first || ${network##*/} < $first) ]]; then first=${network##*/}; fi
done
if [[ -n $first ]]; then say cluster.networkFile "$first"; fi
if [[ -s /var/lib/kubeone/cluster ]]; then say cluster.owner "$(cat /var/lib/kubeone/cluster)"; fi
if [[ -e /var/lib/kubeone/initialized || -e /var/lib/kubeone/joined ]]; then say cluster.complete true; fi
if [[ -e $kubernetes/manifests/kube-apiserver.yaml ]] &&
  [[ $(curl -ks --noproxy '*' --max-time 3 https://127.0.0.1:6443/readyz 2>/dev/null) == ok ]]; then say cluster.apiHealthy true; fi

# Flags that a manifest sets, or has set: see kubernetes/program-flags.sh.
while read -r program names; do
  if [[ ! -e $kubernetes/manifests/$program.yaml ]]; then continue; fi
  names+=$(sed -n "s/^$program /|/p" /var/lib/kubeone/program-flags 2>/dev/null | tr -d '\n' || true)
  while read -r flag; do
    say "flag.$program.${flag%%=*}" "${flag#*=}"
  done < <(sed -nE "s/^ +- ['\"]?--(($names)=.*)\$/\1/p" "$kubernetes/manifests/$program.yaml" | sed "s/['\"]\$//")
done <<<"$FLAGS"
encryption=$kubernetes/pki/kubeone/encryption.yaml
if [[ -s $encryption ]]; then
  if [[ -e /var/lib/kubeone/secrets-to-rewrite ]]; then
    say apiserver.encryption switching
  elif grep -qs '^# Made by kubeone' "$encryption"; then
    say apiserver.encryption made
  else
    say apiserver.encryption given
  fi
fi

if [[ -s /var/lib/kubeone/upgrade-started ]]; then say upgrade.unfinished "$(cat /var/lib/kubeone/upgrade-started)"; fi
if [[ -s /var/lib/kubeone/upgraded ]]; then say upgrade.done "$(cat /var/lib/kubeone/upgraded)"; fi
# The CAs live for ten years and are nobody's to renew here; the others end together, a year after they were made.
ending=()
for certificate in "$kubernetes"/pki/apiserver*.crt "$kubernetes"/pki/front-proxy-client.crt "$kubernetes"/pki/etcd/{server,peer,healthcheck-client}.crt; do
  if [[ -s $certificate ]]; then ending+=("$certificate"); fi
done
if [[ ${#ending[@]} != 0 ]] && command -v openssl >/dev/null; then
  text=$(certificates "${ending[@]}")
  paste -d ' ' <(sed -n 's/^ *Not After *: *//p' <<<"$text" | date -f - +%s) <(sed -n 's/^ *Not Before *: *//p' <<<"$text" | date -f - +%s) |
    sort -n | head -1 | while read -r until from; do
      say certificates.hold $((until - $(date +%s)))
      say certificates.life $((until - from))
    done
  awk '/^ *Subject:/ {server = /CN ?= ?kube-apiserver$/} server && /(DNS|IP Address):/ {print}' <<<"$text" |
    { grep -oE '(DNS|IP Address):[^, ]+' || true; } | while IFS= read -r name; do say apiserver.name "${name#*:}"; done
fi

# ---- files of Kubernetes, beside what is on record of them
recorded=$(recorded_version)
if [[ -n $recorded ]]; then
  say record.version "$recorded"
  while read -r line; do say record.drift "$line"; done < <(compare_files)
fi

# ---- files: their own digest, or that of the template for files that hold secrets and are unchanged since
present=()
while read -r file; do
  if [[ -n $file && -f $file ]]; then present+=("$file"); fi
done <<<"$FILES"
templates=/var/lib/kubeone/templates
if [[ ${#present[@]} != 0 ]]; then
  while read -r digest file; do
    if [[ -d $templates ]]; then
      record=$templates/$(sha256sum <<<"$file" | cut -d' ' -f1)
      if [[ -s $record ]]; then
        read -r template content <"$record"
        if [[ $content == "$digest" ]]; then digest=$template; fi
      fi
    fi
    say "file.$file" "$digest"
  done < <(sha256sum "${present[@]}")
fi

# ---- what is here already and not ours
foreign_things

# ---- what the host reaches, all at once
if [[ ! -e $kubernetes/kubelet.conf ]]; then ask_endpoint & fi
# The same lookup as "hostname -f", which minimal images lack.
if [[ -z $node ]]; then say machine.fqdn "$(timeout 3 getent ahosts "$hostname" | awk 'NR == 1 {print $3}' || true)" & fi
if [[ $kubelet != "$WANTED" ]] && command -v curl >/dev/null; then ask_sources & fi
wait
if [[ $kubelet != "$WANTED" || ! -e $kubernetes/kubelet.conf ]]; then
  while read -r address; do foreign ENDPOINT "$address"; done < <(getent ahosts "$ENDPOINT" | awk '{print $1}' | sort -u || true)
  if ! getent ahosts "$ENDPOINT" >/dev/null; then foreign ENDPOINT ""; fi
fi
