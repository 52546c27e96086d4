#!/usr/bin/env bash
# Purpose: configure the kernel, swap, journal and proxy settings that a node needs.
# Inputs:  MODULES_CONF, SYSCTL_CONF, JOURNALD_CONF   contents of the managed files
#          NETWORK_MANAGER_CONF                       content of its drop-in, or empty if the host has no NetworkManager
#          NEEDRESTART_CONF                           optional: content of its drop-in, if the host has needrestart
#          PROXY_ENV                                  content of the proxy file, or empty for none
#          PACKAGE_PROXY_CONF                         content of the package manager's proxy file
#          PROXY_PASSWORD                             optional: present if both have a placeholder for the secret PROXY_LOGIN
#          CLUSTER                                    the cluster that this host is assigned to
#          FIREWALL         open, keep or disable
#          FIREWALL_RULES   see firewall/firewall.sh
#          POD_NETWORKS     pre-existing CNI configuration files, separated by spaces
#          HIDING           pre-existing files that shadow files from packages, separated by spaces
# Family:  PACKAGE_PROXY_FILE, UNITS_OFF
# Effect:  swap disabled permanently; modules loaded; settings applied; cluster traffic allowed in firewalls; conflicting
#          files moved aside; host marked as part of the cluster. The original state is saved for a reset.

# This comes first, because a new host may be installing updates.
if [[ -n ${NEEDRESTART_CONF:-} ]]; then write_file /etc/needrestart/conf.d/kubeone.conf 0644 "$NEEDRESTART_CONF" || true; fi

if command -v cloud-init >/dev/null && [[ $(cloud-init status 2>/dev/null || true) == *@(running|not started)* ]]; then
  echo "kubeone: waiting for cloud-init to finish (up to 10 minutes)"
  code=0
  timeout 600 cloud-init status --wait >/dev/null 2>&1 || code=$?
  if ((code == 124)); then
    fail "cloud-init did not finish within 10 minutes" "run cloud-init status --long on the host, then retry"
  fi
fi

install -d -m 700 "$KUBEONE_STATE"
if [[ ! -s $KUBEONE_STATE/cluster ]]; then
  # A reset deletes this directory, and then restores what it contained before.
  if [[ -d /etc/cni/net.d && ! -e /etc/kubernetes/kubelet.conf ]]; then
    while IFS= read -r path; do
      install -d -m 700 "$KUBEONE_STATE/aside${path%/*}"
      cp -af -- "$path" "$KUBEONE_STATE/aside$path"
      remember file "$path"
    done < <(find /etc/cni/net.d ! -type d)
  fi
  echo "$CLUSTER" >"$KUBEONE_STATE/cluster"
  changed "host belongs to cluster $CLUSTER"
fi

# Do this before loading modules, because a firewall may unload them when it stops.
for unit in "${UNITS_OFF[@]}"; do
  unit_off "$unit"
done
for path in ${POD_NETWORKS:-} ${HIDING:-}; do move_aside "$path"; done

# Also disable the services that set up swap at boot.
while read -r unit; do unit_off "$unit"; done < <(swap_services)
if [[ $(wc -l </proc/swaps) -gt 1 ]]; then
  swapoff -a
  changed "swap off"
fi
if [[ -f /etc/fstab ]] && grep -qE '^[^#].*\sswap\s' /etc/fstab; then
  sed -i.kubeone-old -E 's/^([^#].*\sswap\s.*)$/# off by kubeone: \1/' /etc/fstab
  changed "swap removed from /etc/fstab"
fi
if [[ -n $(find /run/systemd/generator* /etc/systemd/system -name '*.swap' -print -quit 2>/dev/null) ]]; then
  while read -r unit; do
    remember masked "$unit"
    systemctl mask --quiet --now "$unit"
    changed "$unit masked"
  done < <(systemctl list-unit-files --type=swap --state=enabled,generated --no-legend 2>/dev/null | awk '{print $1}')
fi

write_file /etc/modules-load.d/kubeone.conf 0644 "$MODULES_CONF" || true
while read -r module; do
  if [[ $module =~ ^[a-z] && ! -d /sys/module/$module ]]; then modprobe "$module"; fi
done <<<"$MODULES_CONF"

# Apply the settings even if the file is up to date, because they may have been changed at runtime.
write_file /etc/sysctl.d/zzz-kubeone.conf 0644 "$SYSCTL_CONF" || true
remove_file /etc/sysctl.d/99-kubeone.conf || true # written by older versions
while IFS=' =' read -r name value; do
  if [[ $name == [a-z]* && $(sysctl -n "$name" 2>/dev/null) != "$value" ]]; then changed "$name=$value"; fi
done <<<"$SYSCTL_CONF"
sysctl --quiet --load=/etc/sysctl.d/zzz-kubeone.conf

if write_file /etc/systemd/journald.conf.d/kubeone.conf 0644 "$JOURNALD_CONF"; then
  systemctl restart systemd-journald
fi

if [[ -z ${NETWORK_MANAGER_CONF:-} ]]; then
  remove_file /etc/NetworkManager/conf.d/zzz-kubeone.conf || true
elif write_file /etc/NetworkManager/conf.d/zzz-kubeone.conf 0644 "$NETWORK_MANAGER_CONF" && systemctl is-active --quiet NetworkManager; then
  systemctl reload NetworkManager
fi

mode=0644
if [[ -n ${PROXY_PASSWORD:-} ]]; then mode=0600; fi
if [[ -n ${PACKAGE_PROXY_CONF:-} ]]; then
  write_file "$PACKAGE_PROXY_FILE" "$mode" "$PACKAGE_PROXY_CONF" || true
elif [[ -n $PACKAGE_PROXY_FILE ]]; then
  remove_file "$PACKAGE_PROXY_FILE" || true
fi
for path in /etc/systemd/system/{containerd,kubelet}.service.d/kubeone-proxy.conf; do
  if [[ -n $PROXY_ENV ]]; then
    write_file "$path" 0644 $'[Service]\nEnvironmentFile=-/etc/kubeone/proxy-env\n' || true
  else
    remove_file "$path" || true
  fi
done
# Observers compare only this file, so it changes last.
if [[ -n $PROXY_ENV ]]; then write_file /etc/kubeone/proxy-env "$mode" "$PROXY_ENV" || true; else remove_file /etc/kubeone/proxy-env || true; fi
supersede /etc/systemd/system/{containerd,kubelet}.service.d/http-proxy.conf
systemctl daemon-reload

case ${FIREWALL:-keep} in
  open) if [[ -n ${FIREWALL_RULES:-} ]]; then open_firewalls; fi ;;
  disable)
    unit_off firewalld
    if ufw_active; then
      remember ufw active
      ufw --force disable >/dev/null
      changed "ufw off"
    fi
    ;;
esac
