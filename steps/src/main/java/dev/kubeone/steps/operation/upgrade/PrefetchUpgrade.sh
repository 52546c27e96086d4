#!/usr/bin/env bash
# Purpose: check this host's next configuration with the new kubeadm and the downloaded kubelet before any host is upgraded.
#          A kubelet does not start with an unknown flag or feature gate.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces
#          FEATURE_GATES        the manifest's control plane gates: "A=true,B=false"; may be empty
#          KUBEADM_CONFIG, KUBELET_CONFIG_FROM   optional; see try-config.sh
#          CONTAINERD_LINE      optional: the release line to which the host will change
# Family:  fetched_kubelet <file>   writes the new kubelet binary to the file
#          offers_containerd <line>   optional: whether a package source has that line
# Effect:  none

if [[ -n ${CONTAINERD_LINE:-} ]] && declare -F offers_containerd >/dev/null && ! offers_containerd "$CONTAINERD_LINE"; then
  fail --decision "could not find containerd $CONTAINERD_LINE in the host's package sources" \
    "if the repository lacks it for this operating system, set packageSources.containerd.version to a version that it has, cancel this run, then start the upgrade again"
fi

scratch=$KUBEONE_STATE/next-version
rm -rf "$scratch"
install -d -m 700 "$scratch"
trap 'rm -rf "$scratch"' EXIT

if [[ -n ${KUBEADM_CONFIG:-} ]]; then try_kubeadm_config; fi

new=
if [[ " $PACKAGES " == *" kubelet "* ]]; then
  if [[ $(kubelet --version 2>/dev/null || true) == *" v$KUBERNETES_VERSION" ]]; then
    new=kubelet
  elif fetched_kubelet "$scratch/kubelet"; then
    new=$scratch/kubelet
    chmod 700 "$new"
  elif [[ -n ${FEATURE_GATES:-} ]] || kubelet_is_customized; then
    fail "could not read the downloaded kubelet" "check the preceding output, then retry"
  else
    # Packages of a local repository, for example, are not in the cache.
    echo "kubeone: could not check the configuration with the downloaded kubelet; the host has no custom flags or feature gates"
  fi
fi
if [[ -n $new ]]; then
  try_kubelet_flags "$new"
  try_kubelet_config "$new"
  # The kubelet recognizes the feature gates of all components.
  if [[ -n ${FEATURE_GATES:-} ]]; then said=$(kubelet_refuses "$new" "--feature-gates=$FEATURE_GATES"); else said=; fi
  if [[ -n $said ]]; then
    fail --decision "Kubernetes $KUBERNETES_VERSION rejects the manifest's featureGates: $said" \
      "fix them under controlPlaneComponents in the manifest, then cancel this run and start a new one"
  fi
fi
rm -rf "$scratch"
