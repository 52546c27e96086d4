#!/usr/bin/env bash
# Purpose: installs the planned updates, and no others.
# Inputs:  UPDATES   NAME=VERSION words
# Family:  use_package_cache, install_updates, hold_containerd, boot_files_command
# Effect:  the packages have these or later versions; changed configuration files are kept. containerd runs its installed version.

# An open run of an earlier release has downloaded into the package manager's own cache.
# shellcheck disable=SC2154 # of updates/planned.sh
if has_downloads; then use_package_cache "$downloads"; fi
pending=()
select_pending
package_manager "could not install the updates" "fix the cause on the host, then retry" install_updates "${pending[@]}"
for update in "${pending[@]}"; do changed "${update/=/ }"; done
rm -rf "$downloads"

if [[ " $UPDATES" == *' containerd.io'[.=]* ]]; then
  package_manager "could not hold containerd.io at its new version" "fix the cause on the host, then retry" hold_containerd
  unit_on containerd
fi
if containerd_replaced; then
  unit_does restart containerd
  changed "containerd restarted"
fi

# rpm counts a kernel as installed even if the script that builds its boot files has failed, and does not run that again.
if has_kernel "$UPDATES"; then
  for kernel in $(next_kernels | sort -u); do
    if [[ -z $(missing_boot_file "$kernel") ]]; then continue; fi
    package_manager "could not build the boot files of kernel $kernel" "fix the cause on the host, then retry" \
      bash -c "$(boot_files_command "$kernel")"
    changed "boot files of kernel $kernel"
  done
  require_boot_files "the updates are incomplete"
fi
