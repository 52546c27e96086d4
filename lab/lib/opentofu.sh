#!/usr/bin/env bash
# Purpose: install OpenTofu and its providers for AWS, Azure and Google Cloud from conda-forge.
# Usage:   opentofu.sh
# Inputs:  see settings.sh. Requires micromamba.
# Effect:  prints a directory in the cache (2 GB) with bin/tofu, and with plugins for "tofu init -plugin-dir".
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

home=$cache/opentofu
packages=(opentofu=1.11.5 terraform-provider-aws=6.46.0 terraform-provider-azurerm=4.74.0 terraform-provider-google=7.33.0)

if ! grep -qsxF "${packages[*]}" "$home/ready"; then
  command -v micromamba >/dev/null || die "OpenTofu is installed with micromamba, which is not in PATH"
  rm -rf "$home"
  micromamba create -y -q -p "$home" -c conda-forge "${packages[@]}" >&2
  # OpenTofu and Terraform search under the names of their own registries.
  cp -al "$home/plugins/registry.terraform.io" "$home/plugins/registry.opentofu.org"
  echo "${packages[*]}" >"$home/ready"
fi
say "$home"
