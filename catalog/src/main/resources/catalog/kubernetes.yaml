# The Kubernetes releases that can be installed. A release is added here and nowhere else.

# Installed next to Kubernetes unless the manifest or the host specifies another version. Existing clusters keep their
# release line of containerd.
programs: {containerd: "2.3", cniPlugins: v1.9.1}

# New clusters get this release by default: the newest that every bundled component supports. Cilium 1.20 is not tested with 1.37.
defaultMinor: "1.36"

# The newest release that these versions of the two controllers support, according to machine-controller's README.md and
# operating-system-manager's docs/compatibility-matrix.md.
machineSupport: {newestMinor: "1.37", machineController: v1.67.0, operatingSystemManager: v1.12.0}

# The patch versions that etcd's upgrade guides require before the next minor release: https://etcd.io/docs/v3.7/upgrades/
etcdUpgradesFrom: [3.5.32, 3.6.11]

# From these patch versions, and in all later releases, the API server reaches kubelets only through kubeadm's ClusterRoleBinding
# kubeadm:apiserver-kubelet-client: https://github.com/kubernetes/kubernetes/pull/138957
kubeletClientBindingFrom: [1.33.12, 1.34.8, 1.35.5, 1.36.1]

# Oldest first. imageTags has the output of "kubeadm config images list" by range of patch versions, in ascending order.
# Extend a range only after checking the new patch version's own kubeadm; the tags change within a release.
releases:
  - minor: "1.33"
    newest: 1.33.13
    supportedUntil: 2026-06-28
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 0, lastPatch: 5, pause: "3.10", etcd: 3.5.21-0, coreDns: v1.12.0}
      - {firstPatch: 6, lastPatch: 13, pause: "3.10", etcd: 3.5.24-0, coreDns: v1.12.0}
  - minor: "1.34"
    newest: 1.34.4
    supportedUntil: 2026-10-27
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 0, lastPatch: 1, pause: 3.10.1, etcd: 3.6.4-0, coreDns: v1.12.1}
      - {firstPatch: 2, lastPatch: 10, pause: 3.10.1, etcd: 3.6.5-0, coreDns: v1.12.1}
  - minor: "1.35"
    newest: 1.35.4
    supportedUntil: 2027-02-28
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 0, lastPatch: 7, pause: 3.10.1, etcd: 3.6.6-0, coreDns: v1.13.1}
  - minor: "1.36"
    newest: 1.36.3
    supportedUntil: 2027-06-28
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 0, lastPatch: 3, pause: 3.10.2, etcd: 3.6.8-0, coreDns: v1.14.2}
  - minor: "1.37"
    newest: 1.37.2
    supportedUntil: 2027-10-28
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 2, lastPatch: 2, pause: 3.10.2, etcd: 3.7.0-0, coreDns: v1.14.6}

# Releases that an existing cluster may run until it is upgraded. "newest" is the version through which upgrades pass.
upgradeOnly:
  - minor: "1.30"
    newest: 1.30.3
    supportedUntil: 2025-06-28
    kubeadmApi: kubeadm.k8s.io/v1beta3
    imageTags:
      - {firstPatch: 3, lastPatch: 3, pause: "3.9", etcd: 3.5.12-0, coreDns: v1.11.1}
  - minor: "1.31"
    newest: 1.31.4
    supportedUntil: 2025-10-28
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 4, lastPatch: 4, pause: "3.10", etcd: 3.5.15-0, coreDns: v1.11.3}
  - minor: "1.32"
    newest: 1.32.3
    supportedUntil: 2026-02-28
    kubeadmApi: kubeadm.k8s.io/v1beta4
    imageTags:
      - {firstPatch: 3, lastPatch: 3, pause: "3.10", etcd: 3.5.16-0, coreDns: v1.11.3}
