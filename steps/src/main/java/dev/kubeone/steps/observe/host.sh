#!/usr/bin/env bash
# Purpose: collect the facts that every plan needs: identity, installed software, cluster membership and managed files.
#          A host on which this script fails counts as unreachable, so it probes no service. NodeFiles.java parses the files.
# Inputs:  FILES     paths whose SHA-256 is needed, one per line
#          the secrets that the files contain, under the names of their placeholders; see write_file in scripts/prelude.sh
# Effect:  none
# shellcheck disable=SC2154 # of check/functions.sh, kubelet/static-pods.sh and run-collectors.sh

# ---- operating system
# shellcheck source=/dev/null
. /etc/os-release
say os.id "${ID:-}"
say os.versionId "${VERSION_ID:-}"
say os.codename "${VERSION_CODENAME:-}"
say os.name "${PRETTY_NAME:-}"

raw uname "$(uname -rmn)"
say machine.cpus "$processors"
show /proc/meminfo /proc/swaps /etc/machine-id /proc/sys/kernel/random/boot_id
if [[ -e /sys/fs/cgroup/cgroup.controllers ]]; then say machine.cgroupVersion 2; else say machine.cgroupVersion 1; fi
if ((EUID == 0)); then say machine.root true; fi

# ---- software
while read -r program _ version; do
  if [[ $program == kubelet ]]; then : "${version:?kubelet --version printed nothing}"; fi
  say "software.$program" "$version"
done < <(program_versions)
if [[ -x /opt/cni/bin/loopback ]]; then say software.cniPlugins true; fi
units=$(systemctl show -p Id -p ActiveState -p UnitFileState containerd kubelet 2>/dev/null) || true
# Without this, the units would count as stopped and be repaired.
if [[ $units != *UnitFileState=* && -d /run/systemd/system ]]; then
  echo "could not check the state of containerd and the kubelet: systemctl show failed" >&2
  exit 1
fi
raw units "$units"

# ---- cluster
kubernetes=/etc/kubernetes
state=/var/lib/kubeone
for name in "${control_plane[@]}"; do show "$kubernetes/manifests/$name.yaml"; done
show $kubernetes/pki/ca.crt /var/lib/kubelet/kubeadm-flags.env $state/{cluster,inherited,program-flags,upgrade-started,upgraded,record/version}
if [[ -e $kubernetes/admin.conf ]]; then say cluster.adminConf true; fi
if is_node; then say cluster.kubeletConf true; fi
if [[ -d /var/lib/etcd/member || -d $(pod_file etcd data-dir)/member ]]; then say cluster.etcdData true; fi
for config in "$kubernetes/admin.conf" "$kubernetes/kubelet.conf"; do
  if [[ -s $config ]]; then
    server_of "$config"
    say cluster.server "$server"
    break
  fi
done
if is_node && [[ -s /var/lib/kubelet/pki/kubelet-client-current.pem ]]; then
  show /var/lib/kubelet/pki/kubelet-client-current.pem
else
  # The same lookup as "hostname -f", which minimal images lack.
  say machine.fqdn "$(timeout 3 getent ahosts "$(uname -n)" | awk 'NR == 1 {print $3}' || true)"
fi
say cluster.networkFile "$(cni_config)"
if [[ -e $state/initialized || -e $state/joined ]]; then say cluster.complete true; fi

encryption=$kubernetes/pki/kubeone/encryption.yaml
if [[ -s $encryption ]]; then
  # Ignore the number of final newlines.
  read -r digest _ < <(printf '%s\n' "$(<$encryption)" | sha256sum)
  say "file.$encryption" "$digest"
  if [[ -e $state/secrets-to-rewrite ]]; then
    say apiserver.encryption switching
  elif grep -qs '^# Made by kubeone' "$encryption"; then
    say apiserver.encryption made
  else
    say apiserver.encryption given
  fi
fi

if [[ -s $state/record/version ]]; then
  while read -r line; do say record.drift "$line"; done < <(compare_files)
fi

# ---- files: the content digest, or the template digest for unmodified files that contain secrets

# has_secrets <template> <file>: a secret that the worker has not passed is not compared
has_secrets() {
  local content wanted name
  load "$1" || return 1
  wanted=$content
  while [[ $wanted =~ @@([A-Z0-9_]+)@@ ]]; do
    name=${BASH_REMATCH[1]}
    if [[ ! -v $name ]]; then return 0; fi
    wanted=${wanted//"@@$name@@"/"${!name}"}
  done
  load "$2" && [[ $content == "$wanted" ]]
}

present=()
while read -r file; do
  if [[ -n $file && -f $file ]]; then present+=("$file"); fi
done <<<"$FILES"
templates=$state/templates
if [[ ${#present[@]} != 0 ]]; then
  while read -r digest file; do
    if [[ -d $templates ]]; then
      record=$templates/$(sha256sum <<<"$file" | cut -d' ' -f1)
      if [[ -s $record ]] && read -r template written <"$record" && [[ $written == "$digest" ]]; then
        if has_secrets "$record.text" "$file"; then digest=$template; else digest=other-secret; fi
      fi
    fi
    say "file.$file" "$digest"
  done < <(exec sha256sum "${present[@]}")
fi
