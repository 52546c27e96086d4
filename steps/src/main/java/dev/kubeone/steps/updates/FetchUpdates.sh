#!/usr/bin/env bash
# Purpose: downloads the planned updates, and checks that a new kernel fits into /boot.
# Inputs:  UPDATES   NAME=VERSION words
# Family:  save_package_lists, use_package_cache, download_updates, remove_old_kernels_command
# Effect:  the packages, and the lists that name them, are in /var/cache/kubeone-updates

# A kernel and its initramfs are about as large as the largest two files that are there.
check_boot_space() {
  local needed free
  needed=$(find /boot/ -maxdepth 1 -type f -printf '%k\n' | sort -rn | awk 'NR <= 2 {sum += $1} END {print int(sum / 1024) + 10}')
  free=$(df -Pm /boot/ | awk 'NR == 2 {print $4}')
  if ((free < needed)); then
    fail --decision "/boot has $free MB free, but the new kernel needs about $needed MB" \
      "remove old kernels on the host ($(remove_old_kernels_command)), then retry"
  fi
}

# shellcheck disable=SC2154 # of updates/planned.sh
if ! has_downloads; then rm -rf "$downloads"; fi
install -d -m 755 "$downloads"
save_package_lists "$downloads"
echo "$UPDATES" >"$downloads/plan"
use_package_cache "$downloads"

pending=()
select_pending
if ((${#pending[@]} == 0)); then exit 0; fi
if [[ -d /boot ]] && has_kernel "${pending[@]}"; then check_boot_space; fi
package_manager "could not download the updates" \
  "retry; if the repository no longer has these versions, cancel the run and run the command again" download_updates "${pending[@]}"
changed "downloaded ${#pending[@]} of the planned packages"
