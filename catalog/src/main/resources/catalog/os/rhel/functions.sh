#!/usr/bin/env bash
# Purpose: shared functions for this OS family, for installing from repositories whose metadata and keys change.
# Inputs:  none
# Effect:  none by itself

bundle_source=/etc/yum.repos.d/kubeone-bundle.repo

# prefer_bundle: sets own_sources to the options that limit dnf to a bundle's packages, if the host has any. dnf fails while
# any repository is unreachable.
prefer_bundle() {
  own_sources=()
  if [[ -e $bundle_source ]]; then own_sources=(--disablerepo='*' --enablerepo=kubeone-bundle); fi
}
prefer_bundle

forget_bundle() { rm -rf "$bundle_source" /var/cache/dnf/kubeone-bundle*; }

# renew_keys: reimports the keys of the managed repositories. rpm ignores a renewed copy of a known key, so the old one is
# removed first.
renew_keys() {
  local url file id
  file=$(mktemp)
  while read -r url; do
    signing_key "$url" >"$file"
    id=$(key_fingerprint <"$file")
    id=${id: -8}
    if rpm -q "gpg-pubkey-${id,,}" >/dev/null; then rpm -e --allmatches "gpg-pubkey-${id,,}"; fi
    rpm --import "$file"
    changed "signing key $id renewed"
  done < <(sed -n 's/^gpgkey=//p' /etc/yum.repos.d/kubeone-*.repo 2>/dev/null)
  rm -f "$file"
}

# dnf_install <arguments…>: dnf caches metadata for two days, so a failure is retried once with fresh metadata, and with fresh keys
# if it was about a signature.
dnf_install() {
  local output
  if output=$(dnf -q -y "${own_sources[@]}" install "$@" 2>&1); then return 0; fi
  if ((${#own_sources[@]})); then printf '%s\n' "kubeone: the bundle's packages do not suffice; adding the host's repositories" "$output"; fi
  if [[ ${output,,} == *@(gpg|signature|public key)* ]]; then renew_keys; fi
  dnf -q -y --refresh install "$@"
}

# install_packages <package…>: from the distribution
install_packages() { dnf_install "$@"; }

# boot_files_command <kernel version>: this is what the kernel package runs after its transaction.
boot_files_command() { echo "depmod -a $1 && kernel-install add $1 /lib/modules/$1/vmlinuz"; }
