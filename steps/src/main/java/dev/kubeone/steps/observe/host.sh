#!/usr/bin/env bash
# Purpose: collect the facts that every plan needs: identity, installed software, cluster membership and managed files.
#          A host on which this script fails counts as unreachable, so it probes no service.
# Inputs:  FILES     paths whose SHA-256 is needed, one per line
#          FLAGS     one line for each control plane component: its name, and names of flags as a regular expression
# Effect:  none

# ---- operating system
(
  # shellcheck source=/dev/null
  . /etc/os-release
  say os.id "${ID:-}"
  say os.versionId "${VERSION_ID:-}"
  say os.codename "${VERSION_CODENAME:-}"
  say os.name "${PRETTY_NAME:-}"
)

# Use bash builtins where possible. Starting a process takes milliseconds, which adds up on a small, busy host.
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
# The first line is a header.
if [[ -r /proc/swaps ]] && { read -r _ && read -r _; } </proc/swaps; then say machine.swap true; fi
hostname=$(</proc/sys/kernel/hostname)
say machine.hostname "$hostname"
say machine.machineId "$(cat /etc/machine-id 2>/dev/null || true)"
say machine.bootId "$(</proc/sys/kernel/random/boot_id)"
say machine.kernel "$kernel"
if [[ -e /sys/fs/cgroup/cgroup.controllers ]]; then say machine.cgroupVersion 2; else say machine.cgroupVersion 1; fi
if ((EUID == 0)); then say machine.root true; fi

# ---- software
while read -r program _ version; do
  if [[ $program == kubelet ]]; then : "${version:?kubelet --version printed nothing}"; fi
  say "software.$program" "$version"
done < <(program_versions)
if [[ -x /opt/cni/bin/loopback ]]; then say software.cniPlugins true; fi
# One line for each unit: "containerd active enabled".
units=$(systemctl show -p Id -p ActiveState -p UnitFileState containerd kubelet 2>/dev/null |
  awk -F= '$1 == "Id" {sub(/\.service$/, "", $2); id = $2} $1 == "ActiveState" {state = $2} $1 == "UnitFileState" {print id, state, $2}' || true)
# Without this, the units would count as stopped and be repaired.
if [[ -z $units && -d /run/systemd/system ]]; then
  echo "could not check the state of containerd and the kubelet: systemctl show failed" >&2
  exit 1
fi
while read -r unit state file; do
  if [[ $state == active || $state == reloading ]]; then say software.active "$unit"; fi
  # The states that "systemctl is-enabled" treats as enabled.
  case $file in enabled | enabled-runtime | static | alias | indirect | generated | transient) say software.enabled "$unit" ;; esac
done <<<"$units"

# ---- cluster
kubernetes=/etc/kubernetes
if [[ -e $kubernetes/admin.conf ]]; then say cluster.adminConf true; fi
if [[ -e $kubernetes/kubelet.conf ]]; then say cluster.kubeletConf true; fi
# shellcheck disable=SC2154 # of kubelet/static-pods.sh
for name in "${control_plane[@]}"; do
  manifest=$kubernetes/manifests/$name.yaml
  if [[ -e $manifest ]]; then
    say cluster.staticPod "$name"
    # The tag of the first image; a registry's port and a digest do not count.
    version=$(sed -nE '/^ +(- )?image: *"?[^ "@]*:v?([^:/"@ ]+)("|@.*)?$/ {s//\2/p; q}' "$manifest")
    if [[ -n $version ]]; then say "component.$name" "$version"; fi
  fi
done
if [[ -e $kubernetes/manifests/kube-controller-manager.yaml ]]; then
  sed -nE 's/^ *- --cluster-cidr=(.*)$/@cluster.podSubnet=\1/p; s/^ *- --service-cluster-ip-range=(.*)$/@cluster.serviceSubnet=\1/p' \
    "$kubernetes/manifests/kube-controller-manager.yaml"
fi
if [[ -d /var/lib/etcd/member || -d $(pod_file etcd data-dir)/member ]]; then say cluster.etcdData true; fi
if [[ -s $kubernetes/pki/ca.crt ]]; then
  # Ignore text around the certificate. Users add comments there, and kubeadm does not copy them.
  read -r digest _ < <(sed -n '/^-----BEGIN/,/^-----END/p' $kubernetes/pki/ca.crt | sha256sum)
  say cluster.caHash "$digest"
fi
for config in "$kubernetes/admin.conf" "$kubernetes/kubelet.conf"; do
  if [[ -s $config ]]; then
    say cluster.server "$(server_of "$config")"
    break
  fi
done
# The name that the node was registered with, and the one that the kubelet would use if it registered now.
node=$(node_name)
if [[ -n $node ]]; then
  say cluster.nodeName "$node"
  now=$(sed -nE 's/.*--hostname-override=([^" ]+).*/\1/p' /var/lib/kubelet/kubeadm-flags.env 2>/dev/null || true)
  if [[ -z $now ]]; then now=$hostname; fi
  if [[ ${now,,} != "$node" ]]; then say cluster.registersAs "${now,,}"; fi
else
  # The same lookup as "hostname -f", which minimal images lack.
  say machine.fqdn "$(timeout 3 getent ahosts "$hostname" | awk 'NR == 1 {print $3}' || true)"
fi
say cluster.cloudProvider "$(sed -nE 's/.*--cloud-provider=([^" ]+).*/\1/p' /var/lib/kubelet/kubeadm-flags.env 2>/dev/null || true)"
say cluster.networkFile "$(cni_config)"
if [[ -s /var/lib/kubeone/cluster ]]; then say cluster.owner "$(cat /var/lib/kubeone/cluster)"; fi
if [[ -e /var/lib/kubeone/initialized || -e /var/lib/kubeone/joined ]]; then say cluster.complete true; fi

# Flags that the manifest sets or previously set. See kubeadm/program-flags.sh.
while read -r program names; do
  if [[ ! -e $kubernetes/manifests/$program.yaml ]]; then continue; fi
  names+=$(sed -n "s/^$program /|/p" /var/lib/kubeone/program-flags 2>/dev/null | tr -d '\n' || true)
  while read -r flag; do
    say "flag.$program.${flag%%=*}" "${flag#*=}"
  done < <(sed -nE "s/^ +- ['\"]?--(($names)=.*)\$/\1/p" "$kubernetes/manifests/$program.yaml" | sed "s/['\"]\$//; s/''/'/g")
  # See kubeadm/PodPatches.java.
  sed -nE "s|^ +(kubeone.io/settings): (.*)|@flag.$program.\1=\2|p" "$kubernetes/manifests/$program.yaml"
done <<<"$FLAGS"
encryption=$kubernetes/pki/kubeone/encryption.yaml
if [[ -s $encryption ]]; then
  # Ignore the number of final newlines.
  read -r digest _ < <(printf '%s\n' "$(<$encryption)" | sha256sum)
  say "file.$encryption" "$digest"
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

# ---- Kubernetes files, compared with the record
recorded=$(recorded_version)
if [[ -n $recorded ]]; then
  say record.version "$recorded"
  while read -r line; do say record.drift "$line"; done < <(compare_files)
fi

# ---- files: the content digest, or the template digest for unmodified files that contain secrets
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
