#!/usr/bin/env bash
# Purpose: functions that find the files with a node's settings. See SettingsReport.java.
# Inputs:  none
# Effect:  none

# settings_files: prints a name and a path for each file that runs generate again
settings_files() {
  local name
  for name in kube-apiserver kube-controller-manager kube-scheduler etcd; do echo "$name /etc/kubernetes/manifests/$name.yaml"; done
  echo "kubelet /var/lib/kubelet/config.yaml"
  echo "kubelet-flags /var/lib/kubelet/kubeadm-flags.env"
}

# toml_lines: turns containerd's own output into lines of SECTION.KEY=VALUE
toml_lines() {
  tr -d "\"' \t" | awk '/^\[/ {section = $0; gsub(/[][]/, "", section); section = section "."; next} /=/ {print section $0}' | sort -u
}

# containerd_settings: prints the names of the settings in a user's config.toml that differ from the defaults and that runs do not set.
# A file with other runtimes or another data directory is never replaced; see runtime/collect.sh.
containerd_settings() {
  local file=/etc/containerd/config.toml running usual
  if [[ ! -s $file || -e /etc/kubeone/proxy-env ]] || grep -qs '^# Written by kubeone' "$file" || ! command -v containerd >/dev/null; then return 0; fi
  running=$(containerd config dump 2>/dev/null | toml_lines) && usual=$(containerd config default | toml_lines) || return 1
  comm -23 <(echo "$running") <(echo "$usual") | { grep -vE '=(\[\])?$' || true; } | sed 's/=.*//' |
    { grep -vE '^(version|imports|metrics\.address)$|\.(SystemdCgroup|sandbox(_image)?|config_path|device_ownership_from_security_context)$' || true; }
}
