#!/usr/bin/env bash
# Purpose: add the manifest's CA certificates to the host's trust store, and remove those of a previous manifest.
# Inputs:  CA_BUNDLE   PEM text, or empty for none
# Family:  CERTIFICATE_FOLDER, CERTIFICATE_SUFFIX, CERTIFICATE_UPDATE
# Effect:  updates the trust store and restarts containerd and the kubelet, which read it only at startup

bundle=/etc/kubeone/ca-bundle.pem
if ! command -v "${CERTIFICATE_UPDATE[0]}" >/dev/null; then
  fail "${CERTIFICATE_UPDATE[0]} is not installed" "install the package ca-certificates on the host, then retry"
fi

# Write one certificate per file, because the tools of some distributions read only the first.
rm -f "$CERTIFICATE_FOLDER"/kubeone-*."$CERTIFICATE_SUFFIX"
if [[ -n $CA_BUNDLE ]]; then
  install -d -m 755 "$CERTIFICATE_FOLDER"
  awk -v begin="$CERTIFICATE_FOLDER/kubeone-" -v end=".$CERTIFICATE_SUFFIX" '
    /-----BEGIN CERTIFICATE-----/ {n++; inside = 1}
    inside {print >(begin n end)}
    /-----END CERTIFICATE-----/ {inside = 0}' <<<"$CA_BUNDLE"
  chmod 644 "$CERTIFICATE_FOLDER"/kubeone-*."$CERTIFICATE_SUFFIX"
fi
"${CERTIFICATE_UPDATE[@]}" >/dev/null 2>&1 || fail "${CERTIFICATE_UPDATE[*]} failed" "run it on the host to see the error"
for unit in containerd kubelet; do
  if systemctl is-active --quiet "$unit"; then
    systemctl restart "$unit"
    changed "$unit restarted"
  fi
done
# Write the bundle last, because an up-to-date file marks the step as complete.
if [[ -n $CA_BUNDLE ]]; then write_file "$bundle" 0644 "$CA_BUNDLE" as-it-is || true; else remove_file "$bundle" || true; fi
