#!/usr/bin/env bash
# Purpose: collects how another tool configured this node. After an adoption, only the inherited settings that remain, and
#          those that were added by hand.
# Inputs:  KUBERNETES_SOURCES, CONTAINERD_SOURCES, FAMILY_FILES   the files of KubeOne in all OS families, separated by spaces
# Effect:  none

if ! is_node; then exit 0; fi
state=/var/lib/kubeone
manifests=/etc/kubernetes/manifests
kubelet=/var/lib/kubelet

report() { if [[ -e $2 ]]; then say report.adoption "$1 $(base64 -w 0 "$2")"; fi; }

while read -r name path; do
  if [[ -e $state/record/files$path ]] && ! same_file "$state/record/files$path" "$path"; then
    report "recorded/$name" "$state/record/files$path"
    report "edited/$name" "$path"
  fi
done < <(settings_files)

if [[ -s $state/cluster && ! -e $state/inherited ]]; then exit 0; fi

# inherited <entry>: whether the other tool left it. Without the list, that is true of everything.
inherited() { [[ ! -e $state/inherited ]] || grep -qxF -- "$1" "$state/inherited"; }

flags_of() { sed -nE "s/^ +- ['\"]?--([^'\"]*)['\"]?\$/\1/p" "$manifests/$1.yaml"; }

# The files may contain secrets. Only the settings that AdoptionCheck derives from them are stored.
while read -r name path; do report "$name" "$path"; done < <(settings_files)
report inherited $state/inherited
if own=$(containerd_settings); then
  say report.adoption "containerd $(base64 -w 0 <<<"$own")"
else
  unknown "containerd's settings" "containerd config dump failed"
fi

if ! grep -qs '^serverTLSBootstrap: true' "$kubelet/config.yaml" /etc/kubernetes/kubelet.conf.d/*.conf; then fact selfSignedKubelet; fi

# KubeOne writes this file on every host, with or without a proxy.
if [[ -e $state/inherited || -e /etc/kubeone/proxy-env ]]; then
  sources=$KUBERNETES_SOURCES
  if ! has dockerd; then sources+=" $CONTAINERD_SOURCES"; fi
  for path in $sources; do
    if [[ -f $path ]] && inherited "source $path"; then fact sources "$path"; fi
  done
  for path in /etc/systemd/system/{containerd,kubelet}.service.d/http-proxy.conf $FAMILY_FILES \
    /etc/sysctl.d/k8s.conf /etc/modules-load.d/containerd.conf /etc/systemd/journald.conf.d/max_disk_use.conf \
    /etc/kubernetes/encryption-providers/{custom-,}encryption-providers.yaml /etc/kubernetes/{cloud-config,audit/policy.yaml,authentication/config.yaml} \
    /etc/kubernetes/admission/{admission-config,podnodeselector,eventratelimit}.yaml; do
    if [[ -f $path ]] && inherited "file $path"; then fact files "$path"; fi
  done
fi
if [[ -s $state/cluster ]]; then exit 0; fi

# ---- What must match the manifest before an adoption
if [[ -e /etc/kubeone/proxy-env ]]; then fact kubeOne; fi
socket=$(grep -hsoE 'unix://[^" ]+' "$kubelet"/{kubeadm-flags.env,instance-config.yaml,config.yaml} | sed -n 1p || true)
if [[ -n $socket && ! $socket =~ ^unix://(/var)?/run/containerd/containerd\.sock$ ]]; then fact otherRuntime "$socket"; fi
if grep -qsE '^ *SystemdCgroup *= *false' /etc/containerd/config.toml || grep -qs '^cgroupDriver: cgroupfs' "$kubelet/config.yaml"; then
  fact cgroupfs
fi
domain=$(sed -n 's/^clusterDomain: *//p' "$kubelet/config.yaml" 2>/dev/null || true)
if [[ -n $domain ]]; then fact domain "$domain"; fi
if [[ -e $manifests/kube-apiserver.yaml ]]; then
  flags=$(flags_of kube-apiserver)
  fact apiServer "$(sed -n 's/^advertise-address=//p' <<<"$flags")" "$(sed -n 's/^secure-port=//p' <<<"$flags")" \
    "$(sed -nE 's|^ +(- )?image: *"?([^ "]+)/kube-apiserver[:@].*|\2|p' "$manifests/kube-apiserver.yaml")"
fi
