#!/usr/bin/env bash
# Purpose: apply this host's kubelet settings on top of the cluster-wide configuration.
# Inputs:  KUBELET_SETTINGS   content of the drop-in file
#          CLOUD_PROVIDER     optional: value of --cloud-provider for a node whose kubelet lacks the flag
#          REQUEST_CERTIFICATE   optional: the kubelet must get its serving certificate from the cluster CA
# Effect:  writes the file; on a node, the kubelet has loaded it

folder=/etc/kubernetes/kubelet.conf.d
flags=/var/lib/kubelet/kubeadm-flags.env
healthy() { [[ $(curl -s --noproxy '*' --max-time 2 http://127.0.0.1:10248/healthz) == ok ]]; }

# The kubelet logs this when it has the pods of the API server too. No endpoint reports it without credentials.
knows_all_pods() {
  [[ $(journalctl -o cat "_SYSTEMD_INVOCATION_ID=$(systemctl show --property InvocationID --value kubelet)") == \
    *'Finished populating initial desired state of world'* ]]
}

write_file "$folder/10-kubeone.conf" 0644 "$KUBELET_SETTINGS" as-it-is || true
if [[ -n ${REQUEST_CERTIFICATE:-} ]]; then request_serving_certificate; fi
if [[ ! -s $flags ]]; then exit 0; fi

# Nodes that were created without the file have these settings as flags, which would take precedence.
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
    fail "the kubelet did not become healthy with this host's settings" "check its log: journalctl -u kubelet"
  # Until then, the kubelet does not stop a static pod whose manifest the next step replaces.
  if [[ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]] && ! wait_until 30 "the kubelet to list its pods" knows_all_pods; then
    echo "kubeone: the kubelet has not reported that it knows all its pods"
  fi
  changed "kubelet restarted"
fi
