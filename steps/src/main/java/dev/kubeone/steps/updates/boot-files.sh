#!/usr/bin/env bash
# Purpose: functions that check the files of the kernels that the host may boot next.
# Inputs:  none
# Family:  boot_files_command   optional: prints the command that builds the boot files of a kernel version
# Effect:  none by itself

# next_kernels: prints the newest kernel, and those that were installed since the boot. A boot loader defaults to one of them.
# rpm installs a kernel next to its modules, and only a script of the package copies it to /boot.
next_kernels() {
  {
    compgen -G '/boot/vmlinuz-*' | sed 's|.*/vmlinuz-||' || true
    if [[ -e /boot/vmlinuz-$(uname -r) ]]; then compgen -G '/lib/modules/*/vmlinuz' | sed 's|/vmlinuz$||; s|.*/||' || true; fi
  } | sed -n '/^[0-9]/p' | sort -V | tail -n 1
  new_kernels
}

# initramfs_of <version pattern>: prints the path of an initramfs, or nothing
initramfs_of() { { compgen -G "/boot/initrd.img-$1" || compgen -G "/boot/initramfs-$1.img" || true; } | sed -n 1p; }

# booted_otherwise <version>: whether it has a unified kernel image, or a directory as in the Boot Loader Specification
booted_otherwise() {
  local pattern
  for pattern in {/boot,/boot/efi,/efi}/{"EFI/Linux/*$1*.efi","*/$1/initrd*"}; do
    if compgen -G "$pattern" >/dev/null; then return 0; fi
  done
  return 1
}

# working_initramfs: prints that of the running kernel, or any if that kernel was removed. Some cloud images boot without one.
working_initramfs() { if [[ -e /boot/vmlinuz-$(uname -r) ]]; then initramfs_of "$(uname -r)"; else initramfs_of '*'; fi; }

boot_entry_has_initramfs() { grep -qswF -e "initrd.img-$1" -e "initramfs-$1.img" /boot/loader/entries/*.conf /boot/grub*/grub.cfg; }

can_be_listed() { timeout 120 "$(command -v lsinitramfs || command -v lsinitrd)" "$1" >/dev/null 2>&1; }

# missing_boot_file <version>: prints what is wrong, or nothing
missing_boot_file() {
  local initramfs working
  if booted_otherwise "$1"; then return 0; fi
  initramfs=$(initramfs_of "$1")
  working=$(working_initramfs)
  if [[ ! -s /boot/vmlinuz-$1 ]]; then
    echo "/boot/vmlinuz-$1 is missing or empty"
  elif [[ -z $initramfs ]]; then
    if [[ -n $working ]] || boot_entry_has_initramfs "$1"; then echo "/boot has no initramfs for it"; fi
  elif [[ ! -s $initramfs ]]; then
    echo "$initramfs is empty"
  # A tool that is missing, or cannot list the working initramfs either, proves nothing.
  elif [[ $initramfs != "$working" ]] && ! can_be_listed "$initramfs" && can_be_listed "$working"; then
    echo "$initramfs is damaged"
  fi
}

# require_boot_files <what failed>
require_boot_files() {
  local kernel missing build="reinstall that kernel"
  for kernel in $(next_kernels | sort -u); do
    missing=$(missing_boot_file "$kernel")
    if [[ -z $missing ]]; then continue; fi
    if declare -F boot_files_command >/dev/null; then build="build its boot files ($(boot_files_command "$kernel"))"; fi
    fail --decision "$1, because kernel $kernel cannot boot: $missing" "on the host, $build or remove that kernel, then retry"
  done
}
