#!/usr/bin/env bash
# Purpose: give the kubelet the settings of this host alone, on top of those of the whole cluster.
# Inputs:  KUBELET_SETTINGS   content of the file that has them
#          CLOUD_PROVIDER     flag that a node's kubelet gets if it has none; may be missing
# Effect:  the file is there; on a node the kubelet has read it

folder=/etc/kubernetes/kubelet.conf.d
flags=/var/lib/kubelet/kubeadm-flags.env
healthy() { [[ $(curl -s --noproxy '*' --max-time 2 http://127.0.0.1:10248/healthz) == ok ]]; }

write_file "$folder/10-kubeone.conf" 0644 "$KUBELET_SETTINGS" as-it-is || true
if [[ ! -s $flags ]]; then exit 0; fi

# Nodes that were made without the file have its settings as flags, which would win.
arguments=$(sed -E 's/ ?--(system-reserved|kube-reserved|eviction-hard|max-pods|pod-max-pids|image-gc-high-threshold|image-gc-low-threshold|minimum-image-ttl-duration)=[^ "]*//g' "$flags")
if [[ $arguments != *--config-dir=* ]]; then arguments=${arguments%\"}" --config-dir=$folder\""; fi
if [[ -n ${CLOUD_PROVIDER:-} && $arguments != *--cloud-provider=* ]]; then
  arguments=${arguments%\"}" --cloud-provider=$CLOUD_PROVIDER\""
fi
if write_file "$flags" 0644 "$arguments"$'\n' as-it-is; then record_anew "$flags"; fi

since=$(systemctl show --property ActiveEnterTimestamp --value kubelet)
if [[ -z $since || -n $(find "$folder" "$flags" -newermt "$since" -print -quit) ]]; then
  systemctl restart kubelet
  wait_until 120 "the kubelet" healthy ||
    fail "the kubelet does not become healthy with this host's settings" "look at its log: journalctl -u kubelet"
  changed "kubelet restarted"
fi
