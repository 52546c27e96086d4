#!/usr/bin/env bash
# Purpose: apply this host's kubelet settings on top of the cluster-wide configuration.
# Inputs:  KUBELET_SETTINGS   content of the drop-in file
#          KUBELET_DEFAULTS   optional: content of the file before it, which resets the fields of the cluster-wide configuration
#          OLD_FLAGS          the flags that these files replace, separated by |
#          CLOUD_PROVIDER     optional: value of --cloud-provider for a node whose kubelet lacks the flag
#          REQUEST_CERTIFICATE   optional: the kubelet must get its serving certificate from the cluster CA
#          RESET_MANAGERS     optional: the node is drained, and its CPU or memory manager changes
# Effect:  writes the files; on a node, the kubelet has loaded it, or runs with its previous settings again

folder=/etc/kubernetes/kubelet.conf.d
flags=/var/lib/kubelet/kubeadm-flags.env

if [[ -s $flags ]]; then
  for path in "$folder"/{0,10}-kubeone.conf "$flags"; do keep_file settings "$path"; done
  if [[ -n ${RESET_MANAGERS:-} ]]; then drop_checkpoints; fi
fi
if [[ -n ${KUBELET_DEFAULTS:-} ]]; then write_file "$folder/0-kubeone.conf" 0644 "$KUBELET_DEFAULTS" as-it-is || true; fi
write_file "$folder/10-kubeone.conf" 0644 "$KUBELET_SETTINGS" as-it-is || true
if [[ -n ${REQUEST_CERTIFICATE:-} ]]; then request_serving_certificate; fi
if [[ ! -s $flags ]]; then exit 0; fi

# Nodes that were created without the file have these settings as flags, which would take precedence.
arguments=$(sed -E "s/ ?--($OLD_FLAGS)=[^ \"]*//g" "$flags")
if [[ $arguments != *--config-dir=* ]]; then arguments=${arguments%\"}" --config-dir=$folder\""; fi
if [[ -n ${CLOUD_PROVIDER:-} && $arguments != *--cloud-provider=* ]]; then
  arguments=${arguments%\"}" --cloud-provider=$CLOUD_PROVIDER\""
fi
if write_file "$flags" 0644 "$arguments"$'\n' as-it-is; then record_anew "$flags"; fi

since=$(kubelet_property ActiveEnterTimestamp)
if [[ -z $since || -n $(find "$folder" "$flags" -newermt "$since" -print -quit) ]] || ! kubelet_responds; then
  why=$(restart_kubelet)
  if [[ -n $why ]]; then
    put_files_back settings
    record_anew "$flags"
    if [[ -n ${RESET_MANAGERS:-} ]]; then drop_checkpoints; fi
    if [[ -z $(restart_kubelet) ]]; then answers="and it runs"; else answers="but it does not run either"; fi
    fail --decision "the kubelet did not start with this host's settings; its previous ones were restored, $answers: $why" \
      "check journalctl -u kubelet on the host, fix the kubelet settings in the manifest, cancel this run, then run kubeone-client apply"
  fi
  changed "kubelet restarted"
fi
forget_files settings

# These fields now come from the manifest alone, whatever the previous tool has left in config.yaml.
if [[ -n ${KUBELET_DEFAULTS:-} && -e $KUBEONE_STATE/inherited ]]; then
  sed -i -E "/^config kubelet ($(cut -d: -f1 <<<"${KUBELET_DEFAULTS%$'\n'}" | paste -sd '|'))\$/d" "$KUBEONE_STATE/inherited"
fi
