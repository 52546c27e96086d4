#!/usr/bin/env bash
# Purpose: functions that run etcd and etcdutl on the data in a work directory, in a container that has no network.
# Inputs:  WORK   the directory, which is /work in the container; etcd's data is in WORK/data
# Effect:  none by itself

scratch=kubeone-restore

# etcd_image: the image of this host's member, or the one that kubeadm will use according to WORK/kubeadm.yaml
etcd_image() {
  if [[ -s $WORK/kubeadm.yaml ]]; then
    kubeadm config images list --config "$WORK/kubeadm.yaml" 2>/dev/null | grep '/etcd:'
  else
    sed -nE '/^ *image: *"?([^" ]*).*/ {s//\1/p; q}' /etc/kubernetes/manifests/etcd.yaml
  fi
}

# remove_scratch: also removes the container of an interrupted attempt
remove_scratch() {
  timeout 30 ctr -n k8s.io tasks delete --force "$scratch" >/dev/null 2>&1 || true
  timeout 30 ctr -n k8s.io containers delete "$scratch" >/dev/null 2>&1 || true
}

# in_scratch <command…>: the output is in WORK/log
in_scratch() {
  local image
  image=$(etcd_image)
  in_image "$image" "$@"
}

in_image() { # <image> <command…>
  ctr -n k8s.io run --rm --mount "type=bind,src=$WORK,dst=/work,options=rbind:rw" "$1" "$scratch" "${@:2}" >"$WORK/log" 2>&1
}

scratch_error() {
  local said
  said=$(grep -E '^(Error|ctr:|panic)|"level":"(fatal|panic)"' "$WORK/log" | tail -1 || true)
  if [[ -z $said ]]; then said=$(tail -1 "$WORK/log"); fi
  said=${said#\{*\"msg\":}
  said=${said%%,\"stacktrace\"*}
  echo "${said:0:300}"
}

scratch_pid() { ctr -n k8s.io tasks list | awk -v name="$scratch" '$1 == name && $3 == "RUNNING" {print $2}'; }

# ask_scratch <path> <JSON>
ask_scratch() { nsenter --net="/proc/$scratch_process/ns/net" curl -fsS --noproxy '*' --max-time 300 -d "$2" "http://127.0.0.1:2379$1"; }

scratch_serves() { scratch_process=$(scratch_pid) && [[ -n $scratch_process ]] && ask_scratch /v3/maintenance/alarm '{}'; }
scratch_settled() { ! kill -0 "$scratch_client" || scratch_serves; }

# start_scratch <name> [flag…]: fails if etcd does not commit a request. The quota must not raise an alarm.
start_scratch() {
  remove_scratch
  trap remove_scratch EXIT
  in_scratch etcd --data-dir /work/data --name "$1" --quota-backend-bytes $((1 << 36)) --heartbeat-interval 20 --election-timeout 200 \
    --listen-peer-urls http://127.0.0.1:2380 --listen-client-urls http://127.0.0.1:2379 \
    --advertise-client-urls http://127.0.0.1:2379 "${@:2}" &
  scratch_client=$!
  wait_until 300 "etcd to start on the prepared data" scratch_settled && scratch_serves >/dev/null 2>&1
}

# stop_scratch: etcd's exit code reflects the signal.
stop_scratch() {
  kill "$scratch_process"
  wait "$scratch_client" || true
  sync -f "$WORK"
}
