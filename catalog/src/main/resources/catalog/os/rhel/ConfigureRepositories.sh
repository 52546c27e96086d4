#!/usr/bin/env bash
# Purpose: configure the dnf repositories for Kubernetes and containerd.
# Inputs:  KUBERNETES_REPOSITORY   repository of the minor release, "" if binaries are used
#          KUBERNETES_LIST, CONTAINERD_LIST   contents of the repository files
#          RETIRED_LISTS           optional: pre-existing files to move aside, one per line
# Effect:  two managed repository files written, metadata fetched, versionlock plugin installed

# dnf fails while any repository is unreachable.
while IFS= read -r retired; do move_aside "$retired"; done <<<"${RETIRED_LISTS:-}"
if ! rpm -q python3-dnf-plugin-versionlock >/dev/null 2>&1; then
  dnf -q -y install python3-dnf-plugin-versionlock
  changed "versionlock plugin installed"
fi
supersede /etc/yum.repos.d/{kubernetes,docker-ce}.repo
if [[ -n $KUBERNETES_REPOSITORY ]]; then
  write_file /etc/yum.repos.d/kubeone-kubernetes.repo 0644 "$KUBERNETES_LIST" || true
fi
write_file /etc/yum.repos.d/kubeone-containerd.repo 0644 "$CONTAINERD_LIST" || true
dnf -q -y makecache --disablerepo='*' --enablerepo='kubeone-*'
