#!/usr/bin/env bash
# Purpose: prints the logs and the state that a support bundle may contain. It reads no configuration and no workload's log.
# Inputs:  none
# Effect:  none; prints "file NAME <gzip, base64>" and "missing NAME <why>" lines

# part <name> <command…>: keeps the last 100 KB, without a partial first line, which could be the rest of a secret
part() {
  local text code=0
  text=$(timeout -k 1 10 "${@:2}" 2>&1 | tail -c 100000 | tr -d '\0') || code=$?
  if ((${#text} > 99000)); then text=${text#*$'\n'}; fi
  if ((code == 0)); then
    echo "file $1 $(gzip <<<"$text" | base64 -w 0)"
  elif ((code == 124 || code == 137)); then
    echo "missing $1 $2 timed out after 10 s"
  else
    echo "missing $1 $2 exited with code $code: ${text##*$'\n'}"
  fi
}

journal=(journalctl --no-pager --utc -o short-iso -n 1000)

part os-release.txt cat /etc/os-release
part kernel.txt uname -a
part memory.txt cat /proc/meminfo /proc/loadavg
part disks.txt df -Phl -x overlay -x tmpfs
part addresses.txt ip -brief address
part routes.txt ip route
part failed-units.txt systemctl --failed --no-pager
part boots.txt journalctl --no-pager --utc --list-boots
part jobs.txt tail -n 300 "$KUBEONE_STATE/journal"
part kernel.log "${journal[@]}" -k -p warning
part kubelet.log "${journal[@]}" -u kubelet
part containerd.log "${journal[@]}" -u containerd
if [[ -d /etc/kubeone/endpoint ]]; then part endpoint.log "${journal[@]}" -u 'api-endpoint-*'; fi
if [[ -e /etc/kubeone/api-watchdog.sh ]]; then part api-watchdog.log "${journal[@]}" -u api-watchdog; fi
if [[ -e /etc/kubeone/upkeep-renewal.sh ]]; then part upkeep.log "${journal[@]}" -u control-plane-upkeep; fi

shopt -s nullglob
for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  if [[ ! -e /etc/kubernetes/manifests/$component.yaml ]]; then continue; fi
  logs=(/var/log/pods/kube-system_"$component"-*/"$component"/*.log)
  if ((${#logs[@]} == 0)); then
    echo "missing $component.log it has no log in /var/log/pods"
    continue
  fi
  # shellcheck disable=SC2012 # the kubelet chooses these names
  mapfile -t logs < <(ls -tr "${logs[@]}" | tail -n 2)
  part "$component.log" tail -v -n 300 "${logs[@]}"
done
