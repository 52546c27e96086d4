#!/usr/bin/env bash
# Purpose: compares the host with its state before the reboot.
# Inputs:  REQUEST   identifies the request that rebooted the host, if it did
# Effect:  none

missing_mounts() { comm -23 <(before_reboot mount | sort -u) <(findmnt -rn -o TARGET | sort -u) | paste -sd ' '; }

all_mounted() { [[ -z $(missing_mounts) ]]; }

only_waits
if ! reboot_begun; then exit 0; fi
if [[ $(before_reboot boot) == "$(boot_id)" ]]; then
  fail --decision "the host still has the boot ID $(boot_id)" "reboot it, then retry"
fi
if [[ $(before_reboot newest) != "$(before_reboot kernel)" && $(uname -r) == "$(before_reboot kernel)" ]]; then
  fail --decision "the host runs kernel $(uname -r) again, although $(before_reboot newest) was installed" \
    "check the boot loader's default entry, reboot the host and retry; to keep this kernel, skip the step"
fi
wait_until 120 "the mounts" all_mounted ||
  fail --decision "not mounted after the reboot: $(missing_mounts)" \
    "mount it and check /etc/fstab, then retry; if it is not needed, skip the step"
