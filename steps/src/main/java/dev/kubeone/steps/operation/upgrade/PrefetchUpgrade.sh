#!/usr/bin/env bash
# Purpose: validate custom flags and feature gates with the downloaded kubelet before any host is upgraded.
#          A kubelet does not start with an unknown flag or feature gate.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          PACKAGES             which of kubelet, kubeadm, kubectl, separated by spaces
#          FEATURE_GATES        the manifest's control plane gates: "A=true,B=false"; may be empty
# Family:  fetched_kubelet <file>   writes the new kubelet binary to the file
# Effect:  none

if [[ " $PACKAGES " == *" kubelet "* && $(kubelet --version 2>/dev/null || true) != *" v$KUBERNETES_VERSION" ]] &&
  { [[ -n ${FEATURE_GATES:-} ]] || grep -qsE '^( *KUBELET_EXTRA_ARGS=.*--|featureGates:)' /etc/default/kubelet /etc/sysconfig/kubelet /var/lib/kubelet/config.yaml; }; then
  new=$(mktemp "$KUBEONE_STATE/kubelet.XXXXXX")
  trap 'rm -f "$new"' EXIT
  fetched_kubelet "$new" || fail "could not read the downloaded kubelet" "check the preceding output, then retry"
  chmod 700 "$new"
  try_kubelet_flags "$new"
  # The kubelet recognizes the feature gates of all components.
  if [[ -n ${FEATURE_GATES:-} ]]; then said=$(kubelet_refuses "$new" "--feature-gates=$FEATURE_GATES"); else said=; fi
  if [[ -n $said ]]; then
    fail --decision "Kubernetes $KUBERNETES_VERSION rejects the manifest's featureGates: $said" \
      "fix them under controlPlaneComponents in the manifest, then cancel this run and start a new one"
  fi
  rm -f "$new"
fi
