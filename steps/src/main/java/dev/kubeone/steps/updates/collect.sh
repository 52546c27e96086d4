#!/usr/bin/env bash
# Purpose: collects whether the host needs a reboot, what else reboots it, and what a reboot would break.
# Inputs:  ENDPOINT   name or address of the API endpoint
# Family:  automatic_reboots   optional: prints the program that reboots the host by itself, or fails
# Effect:  none

reasons=$(reboot_reasons)
while read -r reason; do
  if [[ -n $reason ]]; then fact rebootRequired "$reason"; fi
done <<<"$reasons"

for directory in /var/log/pods/*_*kured-*; do
  if [[ -d $directory ]]; then fact rebootedBy kured; fi
done
if declare -F automatic_reboots >/dev/null && program=$(automatic_reboots); then fact rebootedBy "$program"; fi

# swap_is_harmless: whether systemd does not activate swap, or the kubelet tolerates it or turns it off when it starts
swap_is_harmless() {
  local unit
  for unit in /etc/systemd/system/{*.swap,swap.target}; do
    if [[ $unit -ef /dev/null ]]; then return 0; fi
  done
  grep -qsE '^[^#]*(failSwapOn"?: *false|--fail-swap-on=false|swapoff)' /var/lib/kubelet/{config.yaml,kubeadm-flags.env} \
    /etc/kubernetes/kubelet.conf.d/*.conf /etc/{default,sysconfig}/kubelet /etc/systemd/system/kubelet.service{,.d/*.conf}
}

names_endpoint() { grep -qsiE "^[^#]*\s${ENDPOINT//./\\.}(\s|#|$)" "$1"; }

# shellcheck disable=SC2154 # load sets "content"
if load /etc/fstab; then
  while read -r device _ type options _; do
    if [[ $type == swap && $device != '#'* && ,$options, != *,noauto,* ]] && ! swap_is_harmless; then fact swapAtBoot "$device"; fi
  done <<<"$content"
fi

# The header that cloud-init writes names the template. The template itself provides the host's own names.
if [[ ! -e /etc/cloud/cloud-init.disabled ]] && load /etc/hosts && [[ $content =~ manage_etc_hosts.*(hosts\.[a-z]+\.tmpl) ]]; then
  template=/etc/cloud/templates/${BASH_REMATCH[1]} own=$(uname -n)
  if [[ -e $template && ${ENDPOINT%%.*} != "${own%%.*}" ]] && names_endpoint /etc/hosts && ! names_endpoint "$template" &&
    ! RES_OPTIONS='timeout:2 attempts:1' getent -s dns ahosts "$ENDPOINT." >/dev/null; then
    fact hostsTemplate "$template"
  fi
fi
