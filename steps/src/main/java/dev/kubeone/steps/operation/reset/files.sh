#!/usr/bin/env bash
# Purpose: last part of ResetHost: removes containerd's data, files and packages, and restores the host's settings.
# Inputs:  BINARIES and the OS family variables; see ResetHost.sh
# Effect:  the host is restored to its state before the installation
# shellcheck disable=SC2154 # ResetHost.sh sets others

# ---- containerd: remove its data if it has no other clients, and the configuration that kubeone wrote
if systemctl cat containerd >/dev/null 2>&1; then
  if [[ -z $others ]]; then
    if systemctl is-active --quiet containerd || systemctl is-enabled --quiet containerd; then
      systemctl disable --quiet --now containerd || true
      changed "containerd stopped"
    fi
    systemctl reset-failed containerd 2>/dev/null || true
    unmount_below /run/containerd
    unmount_below /var/lib/containerd
    wipe /var/lib/containerd /run/containerd
  else
    timeout 120 ctr -n k8s.io images list -q 2>/dev/null | xargs -r -n 20 ctr -n k8s.io images rm >/dev/null 2>&1 || true
    echo "kubeone: kept containerd because it is used by ${others//$'\n'/, }"
  fi
fi
ours() { grep -qs '^# Written by kubeone' "$1"; }
if ours /etc/containerd/config.toml; then remove_file /etc/containerd/config.toml || true; fi
for folder in /etc/containerd/certs.d/*/; do
  if ours "$folder/hosts.toml"; then
    remove_file "${folder}hosts.toml"
    rmdir --ignore-fail-on-non-empty "$folder" # may contain user-managed certificates
  fi
done
rmdir /etc/containerd/certs.d /etc/containerd 2>/dev/null || true

# ---- CA certificates from the manifest
if [[ -n $CERTIFICATE_FOLDER ]]; then
  trusted=("$CERTIFICATE_FOLDER"/kubeone-*."$CERTIFICATE_SUFFIX")
  # The bundle is removed with the files below, so a retry after an interruption repeats this block.
  if [[ -e ${trusted[0]} || -e /etc/kubeone/ca-bundle.pem ]]; then
    rm -f "${trusted[@]}"
    if has "${CERTIFICATE_UPDATE[0]}" && ! "${CERTIFICATE_UPDATE[@]}" >/dev/null 2>&1; then
      echo "kubeone: ${CERTIFICATE_UPDATE[*]} failed; the host trusts the certificates until you run it manually"
    fi
    changed "CA bundle removed from the trust store"
  fi
fi

# ---- files
remove_endpoint
remove_watchdog
remove_upkeep
wipe /etc/kubernetes /var/lib/kubelet /var/lib/etcd /var/lib/cni /etc/cni/net.d /run/flannel /run/calico /run/nodeagent \
  /var/lib/calico /var/log/calico /run/cilium /var/run/kubernetes /var/log/pods /var/log/containers /run/kubeone-discovery.conf /etc/kubeone
wipe /var/lib/etcd-kept /var/lib/kubeone-snapshots /var/tmp/kubeone-database.*
give_others_back
if [[ -e $KUBEONE_STATE/inherited ]]; then
  while read -r sort path; do
    if [[ $sort == file || ($sort == source && $BINARIES == remove) ]]; then supersede "$path"; fi
  done <"$KUBEONE_STATE/inherited"
fi
rmdir /etc/kubernetes/{encryption-providers,audit,admission,} 2>/dev/null || true
rmdir /etc/cni 2>/dev/null || true
if remove_file /etc/systemd/journald.conf.d/kubeone.conf; then systemctl restart systemd-journald; fi
rmdir /etc/systemd/journald.conf.d 2>/dev/null || true
if remove_file /etc/NetworkManager/conf.d/zzz-kubeone.conf && systemctl is-active --quiet NetworkManager; then
  systemctl reload NetworkManager
fi
for path in /etc/modules-load.d/kubeone.conf /etc/sysctl.d/{zzz,99}-kubeone.conf \
  "$PACKAGE_PROXY_FILE" /etc/systemd/system/containerd.service.d/kubeone-proxy.conf \
  /etc/systemd/system/kubelet.service.d/kubeone-proxy.conf /etc/systemd/system/containerd.service.d/{10-kubeone,00-kubeone-limits}.conf \
  /etc/needrestart/conf.d/kubeone.conf; do
  remove_file "$path" || true
done
if [[ -f /etc/fstab ]] && grep -q '^# off by kubeone: ' /etc/fstab; then
  sed -i 's/^# off by kubeone: //' /etc/fstab
  changed "swap re-enabled in /etc/fstab for the next boot"
fi
rm -f /etc/fstab.kubeone-old

# ---- restore the original host settings
while read -r sort value; do shut "$sort" "$value"; done < <(remembered firewall)
rm -f "$KUBEONE_STATE/firewall"
if [[ -n $(remembered ufw) ]]; then
  ufw --force enable >/dev/null
  changed "ufw re-enabled"
fi
while read -r mode; do
  setenforce "$mode"
  sed -i "s/^SELINUX=permissive/SELINUX=enforcing/" /etc/selinux/config
  changed "SELinux set to enforcing"
done < <(remembered selinux)
while read -r unit; do
  systemctl unmask --quiet "$unit"
  changed "$unit unmasked"
done < <(remembered masked)
while read -r unit; do
  systemctl enable --quiet --now "$unit" || echo "kubeone: $unit was re-enabled but failed to start"
  changed "$unit re-enabled"
done < <(remembered unit)

# ---- packages, binaries, repositories
packages=(kubelet kubeadm kubectl kubernetes-cni cri-tools)
mapfile -t -O "${#packages[@]}" packages < <(remembered package)
# The Docker package depends on the containerd package.
if [[ -z $others ]]; then packages+=(containerd.io); fi

if [[ $BINARIES == remove ]]; then
  # The unit file contains the directory of the binaries.
  unit=/etc/systemd/system/kubelet.service
  if [[ -f $unit ]]; then
    folder=$(sed -n 's|^ExecStart=\(/[^ ]*\)/kubelet.*|\1|p' "$unit")
    for program in kubelet kubeadm kubectl; do
      if [[ -n $folder ]]; then remove_file "$folder/$program" || true; fi
    done
    remove_file "$unit" || true
    remove_file /etc/systemd/system/kubelet.service.d/10-kubeadm.conf || true
  fi
  if declare -F remove_packages >/dev/null; then remove_packages "${packages[@]}"; fi
  remove_file "$KUBERNETES_REPOSITORY_FILE" || true
  remove_file "$CONTAINERD_REPOSITORY_FILE" || true
  # Remove the plugins from packages, the plugin archive and pod networks. Keep user-managed plugins.
  for path in /opt/cni/bin/*; do
    case ${path##*/} in
      bandwidth | bridge | calico* | cilium* | dhcp | dummy | firewall | flannel | host-device | host-local | install-conf | ipvlan | loopback | \
        macvlan | portmap | ptp | sbr | static | tap | tuning | vlan | vrf | weave* | README* | LICENSE*) remove_file "$path" || true ;;
      \*) ;;
      *) echo "kubeone: kept $path because it is not a plugin of this cluster" ;;
    esac
  done
  rmdir /opt/cni/bin /opt/cni 2>/dev/null || true
  rmdir /opt/containerd 2>/dev/null || true
fi

if declare -F forget_bundle >/dev/null; then forget_bundle; fi
wipe /var/lib/kubeone-bundle

# ---- Restore pre-existing files last, because removing a package deletes its configuration.
while read -r path; do
  # A relative symlink dangles in the backup directory.
  if [[ -e $KUBEONE_STATE/aside$path || -L $KUBEONE_STATE/aside$path ]]; then
    install -d -m 755 "${path%/*}"
    mv -f "$KUBEONE_STATE/aside$path" "$path"
    changed "$path restored"
  fi
done < <(remembered file)
rm -rf "$KUBEONE_STATE/put-back" "$KUBEONE_STATE/aside" /var/cache/kubeone-updates

rmdir /etc/systemd/system/kubelet.service.d /etc/systemd/system/containerd.service.d 2>/dev/null || true
systemctl daemon-reload
