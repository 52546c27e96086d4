#!/usr/bin/env bash
# Purpose: collects the kubelet's state and extra configuration, and the state of its static pods.
# Inputs:  none
# Effect:  none

for file in /etc/default/kubelet /etc/sysconfig/kubelet; do
  if [[ ! -r $file ]]; then continue; fi
  mapfile -t lines <"$file"
  for line in ${lines[@]+"${lines[@]}"}; do
    if [[ ! $line =~ ^\ *KUBELET_EXTRA_ARGS=[\"\']?([^\"\']*) ]]; then continue; fi
    read -ra flags <<<"${BASH_REMATCH[1]}"
    for flag in ${flags[@]+"${flags[@]}"}; do
      if [[ $flag == --* ]]; then fact flags "$flag" "$file"; fi
    done
  done
done

if is_node; then
  kubelet_runs || case $? in
    1) fact failure "$(kubelet_why)" ;;
    *) unknown "the kubelet" "systemctl show kubelet failed" ;;
  esac
else
  while read -r path; do fact staleFiles "$path"; done < <(kubelet_files)
  while read -r path; do fact otherPods "$path"; done < <(other_static_pods)
  for path in /etc/systemd/system/{kubelet,containerd}.service.d/*.conf; do
    if [[ ! -f $path || ${path##*/} == @(*kubeone*|10-kubeadm.conf) ]]; then continue; fi
    # Only the names: the values may be passwords.
    fact dropIns "$path" "$(sed -nE 's/^(Environment="?)?([A-Za-z_]+)=.*/\2/p' "$path" | sort -u | paste -sd ' ')"
  done
fi

configuration=(/var/lib/kubelet/config.yaml /etc/kubernetes/kubelet.conf.d/*.conf)
if grep -qs ManagerPolicy "${configuration[@]}"; then
  for path in "${configuration[@]}"; do
    if [[ -s $path ]]; then say report.kubelet "$path $(base64 -w 0 "$path")"; fi
  done
fi

manifests=/etc/kubernetes/manifests
# The kernel truncates a process name to 15 characters. pgrep exits with 1 if it finds nothing, and higher if it fails.
if has_control_plane && { processes=$(pgrep -lx 'etcd|kube-apiserver|kube-controller|kube-scheduler' 2>/dev/null) || (($? == 1)); }; then
  # shellcheck disable=SC2154 # of kubelet/static-pods.sh
  for name in "${control_plane[@]}"; do
    if [[ -e $manifests/$name.yaml && $processes != *" ${name:0:15}"* ]]; then fact stoppedPods "$name" "$(last_error "$name")"; fi
  done
fi
# The kubelet reads every file in the directory whose name does not start with a dot.
while IFS=: read -r path _ name; do
  original=$manifests/${name# }.yaml
  if [[ $path != "$original" && -e $original ]]; then fact duplicatePods "$path" "$original"; fi
done < <(exec grep -Hsm 1 '^  name:' $manifests/*)
