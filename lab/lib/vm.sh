#!/usr/bin/env bash
# Purpose: run a virtual machine as a lab host, with its own kernel, cgroup v2, modules, AppArmor and swap. QEMU emulates the
#          processor, so it needs no hardware support and is slow.
# Usage:   vm.sh up NAME ADDRESS       create it, and print its entry for a manifest
#          vm.sh kill NAME             cut the power; writes that were not synced are lost
#          vm.sh start|reboot NAME     power on or reboot, and wait for SSH
#          vm.sh ssh NAME [COMMAND…]   log in as user op, which has sudo access
#          vm.sh down NAME             remove it
# Inputs:  see settings.sh
# Effect:  keeps the disk and the console log in vm/NAME in the cache, and adds a tap device to the lab's bridge. Requires root.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

name=${2:-}
[[ $name =~ ^[a-z0-9][a-z0-9-]*$ ]] || die "usage: lab vm up|kill|start|reboot|ssh|down NAME; a name has only a-z, 0-9 and -"
home=$cache/vm/$name
tap=lab$(cksum <<<"$name" | cut -d' ' -f1)

on_vm() {
  ssh -i "$key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o ConnectTimeout=20 \
    -o ServerAliveInterval=10 "op@$(<"$home/address")" "$@"
}

configure() { # ROOT ADDRESS
  echo "$name" >"$1/etc/hostname"
  {
    echo "127.0.0.1 localhost $name"
    well_known_names | awk -v front="$subnet_prefix.2" '{print front, $1}'
  } >"$1/etc/hosts"
  # Nothing responds there, as on the other hosts.
  printf 'nameserver %s.2\noptions timeout:1 attempts:1\n' "$subnet_prefix" >"$1/etc/resolv.conf"
  printf '[Match]\nName=en*\n[Network]\nAddress=%s/24\nGateway=%s.1\n' "$2" "$subnet_prefix" >"$1/etc/systemd/network/10-lab.network"
  printf '/dev/vda / ext4 defaults 0 1\n/dev/vdb none swap sw 0 0\n' >"$1/etc/fstab"
  tr -d - </proc/sys/kernel/random/uuid >"$1/etc/machine-id"
  cp "$cache/tls/ca.crt" "$1/usr/local/share/ca-certificates/lab.crt"
  ssh-keygen -q -t ed25519 -N '' -f "$1/etc/ssh/ssh_host_ed25519_key"
  chroot "$1" sh -ec '
    useradd --create-home --shell /bin/bash op
    echo "op ALL=(ALL) NOPASSWD:ALL" >/etc/sudoers.d/op
    update-ca-certificates
    systemctl enable systemd-networkd
    systemctl mask apt-daily.timer apt-daily-upgrade.timer' >"$home/configure.log" 2>&1 ||
    die "could not configure $name; see $home/configure.log"
  install -D -m 644 "$key.pub" "$1/home/op/.ssh/authorized_keys"
}

create() { # ADDRESS
  local root=$home/root
  command -v qemu-system-x86_64 >/dev/null || die "QEMU is not installed. On Debian, run: apt-get install qemu-system-x86"
  [[ -s $key && -e /sys/class/net/br-$network ]] || die "the lab is not running. Start a control plane first: lab up 1 0"
  [[ ! -e $home ]] || die "$name already exists. To remove it, run: lab vm down $name"
  "$lab/lib/host-image.sh" vm
  mkdir -p "$root"
  echo "$1" >"$home/address"
  tar -C "$root" --numeric-owner -xf "$cache/host/rootfs-vm.tar"
  configure "$root" "$1"
  cp -L "$root"/{vmlinuz,initrd.img,etc/ssh/ssh_host_ed25519_key.pub} "$home"
  mkfs.ext4 -q -d "$root" "$home/disk" 24G >/dev/null
  rm -rf "$root"
  (umask 077 && head -c 64M /dev/zero >"$home/swap" && mkswap -q "$home/swap")
  ip tuntap add "$tap" mode tap
  ip link set "$tap" master "br-$network" up
}

# The machine's page cache stands in for the disk, so only the guest's cache is lost when QEMU is killed.
start() {
  local address
  address=$(<"$home/address")
  start_process "vm-$name" qemu-system-x86_64 -accel tcg,thread=multi -cpu Nehalem -smp 2 -m 2560 -nodefaults -display none \
    -kernel "$home/vmlinuz" -initrd "$home/initrd.img" -append 'root=/dev/vda ro console=ttyS0 quiet mitigations=off' \
    -drive "file=$home/disk,format=raw,if=virtio,cache=unsafe" -drive "file=$home/swap,format=raw,if=virtio" \
    -netdev "tap,id=lab,ifname=$tap,script=no,downscript=no" \
    -device "virtio-net-pci,netdev=lab,romfile=,mac=52:54:00:00:00:$(printf %02x "${address##*.}")" \
    -device virtio-rng-pci -serial "file:$home/console.log"
  until_true 400 "SSH on $name (see $home/console.log and $state/vm-$name.log)" on_vm true
}

rebooted() { # OLD_BOOT_ID
  local now
  now=$(on_vm cat /proc/sys/kernel/random/boot_id) && [[ $now != "$1" ]]
}

if [[ $1 != @(up|down) && ! -s $home/address ]]; then die "there is no virtual machine named $name"; fi
case $1 in
  up)
    [[ ${3:-} =~ ^"$subnet_prefix".[0-9]+$ ]] || die "usage: lab vm up NAME ADDRESS, with an address in $subnet"
    create "$3"
    start
    say "    - {publicAddress: $3, hostname: $name, sshUsername: op, sshPrivateKeyFile: $key," \
      "sshHostPublicKey: $(cut -d' ' -f1,2 "$home/ssh_host_ed25519_key.pub")}"
    ;;
  kill) stop_process "vm-$name" KILL ;;
  start) start ;;
  reboot)
    before=$(on_vm cat /proc/sys/kernel/random/boot_id)
    on_vm sudo systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1s systemctl reboot
    until_true 500 "the reboot of $name (see $home/console.log)" rebooted "$before"
    ;;
  ssh) on_vm "${@:3}" ;;
  down)
    stop_process "vm-$name" KILL
    if [[ -e /sys/class/net/$tap ]]; then ip link delete "$tap"; fi
    rm -rf "$home"
    ;;
  *) die "unknown action \"$1\". Use one of: up, kill, start, reboot, ssh, down" ;;
esac
