#!/usr/bin/env bash
# Purpose: let the host trust the manifest's certificates, and no longer those of an earlier one.
# Inputs:  CA_BUNDLE   PEM text, or empty for none
# Family:  CERTIFICATE_FOLDER, CERTIFICATE_SUFFIX, CERTIFICATE_UPDATE
# Effect:  the host's own list of authorities has them; containerd and kubelet, which read it at their start, restarted

bundle=/etc/kubeone/ca-bundle.pem
if ! command -v "${CERTIFICATE_UPDATE[0]}" >/dev/null; then
  fail "${CERTIFICATE_UPDATE[0]} is not installed" "install the package ca-certificates on the host, then retry"
fi

# One certificate a file: the tools of some systems read no more of it.
rm -f "$CERTIFICATE_FOLDER"/kubeone-*."$CERTIFICATE_SUFFIX"
if [[ -n $CA_BUNDLE ]]; then
  install -d -m 755 "$CERTIFICATE_FOLDER"
  awk -v begin="$CERTIFICATE_FOLDER/kubeone-" -v end=".$CERTIFICATE_SUFFIX" '
    /-----BEGIN CERTIFICATE-----/ {n++; inside = 1}
    inside {print >(begin n end)}
    /-----END CERTIFICATE-----/ {inside = 0}' <<<"$CA_BUNDLE"
  chmod 644 "$CERTIFICATE_FOLDER"/kubeone-*."$CERTIFICATE_SUFFIX"
fi
"${CERTIFICATE_UPDATE[@]}" >/dev/null 2>&1 || fail "${CERTIFICATE_UPDATE[*]} failed" "run it on the host and see what it says"
for unit in containerd kubelet; do
  if systemctl is-active --quiet "$unit"; then
    systemctl restart "$unit"
    changed "$unit restarted"
  fi
done
# Last: whoever finds it as it should be has nothing more to do.
if [[ -n $CA_BUNDLE ]]; then write_file "$bundle" 0644 "$CA_BUNDLE" as-it-is || true; else remove_file "$bundle" || true; fi
