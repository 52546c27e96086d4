# shellcheck shell=bash
# Purpose: installs the packages, mirror parts and host images that the selected tests need.
# Inputs:  variables and functions of .ci/run, which sources this file
# Effect:  changes this machine (as root), and exports the variables that enable the tests.
# shellcheck disable=SC2154,SC2034 # shared with .ci/run
set -euo pipefail

# runs CLASS…: succeeds if any of the classes is selected.
runs() {
  local name
  for name in "$@"; do
    if [[ " ${selected[*]} " == *" $name "* ]]; then return; fi
  done
  return 1
}

note "packages"
if [[ $EUID == 0 ]] && ! javac -version 2>&1 | grep -qE '^javac (1[7-9]|[2-9][0-9])'; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends openjdk-17-jdk-headless curl unzip ca-certificates git procps >/dev/null
fi
javac -version
# need FILE PACKAGE: installs a tool of some tests, which are skipped without it. Run level 1 keeps its service from starting.
need() {
  if [[ $EUID != 0 ]] || compgen -G "$1" >/dev/null; then return; fi
  { apt-get update -qq && RUNLEVEL=1 DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2" >/dev/null; } ||
    note "$2 could not be installed"
}
need /usr/sbin/sshd openssh-server
need /usr/bin/age age
need /usr/bin/prometheus prometheus
need '/usr/lib/postgresql/*/bin/initdb' postgresql
need /usr/bin/chromium chromium
need /usr/bin/busybox busybox
need /usr/bin/tinyproxy tinyproxy-bin
need /usr/bin/microsocks microsocks
need /usr/bin/socat socat
if runs Arm64ArchiveIT; then need /usr/bin/qemu-aarch64-static qemu-user-static; fi
# Debian has no S3 server.
if [[ ! -x $cache/minio/bin/minio ]] && command -v micromamba >/dev/null; then
  micromamba create -y -q -p "$cache/minio" -c conda-forge minio-server || note "minio-server could not be installed"
fi
export PATH=$PATH:$cache/minio/bin
if command -v micromamba >/dev/null; then
  opentofu=$(lab/lib/opentofu.sh)
  export PATH=$opentofu/bin:$PATH KUBEONE_TERRAFORM_PROVIDERS=$opentofu/plugins
fi
if runs VirtualMachineE2E; then
  need /usr/bin/qemu-system-x86_64 qemu-system-x86
  need /usr/sbin/mkfs.ext4 e2fsprogs
fi

note "lab: Docker engine"
lab/lab prepare
if [[ -n $(docker ps -q --filter "name=^$network-front$") ]]; then front_before=1; fi
note "Python: ruff and mypy"
.ci/check-python
note "lab: mirror (about 20 minutes unless it is cached)"
lab/lab mirror
if runs {Everyday,Upgrades,Recovery,Systems,Small}ChainE2E CaRotationE2E; then lab/lab mirror "$readme_version"; fi
if runs {Upgrades,Systems,Small}ChainE2E; then lab/lab mirror "$newest_version"; fi
if runs EverydayChainE2E CaRotationE2E; then lab/lab mirror-component canal || note "the everyday chain uses flannel"; fi
if runs RescueE2E; then lab/lab mirror "${old_versions[@]}" "${default_versions[@]}" "${between_versions[@]}" "$readme_version" "$newest_version"; fi
if runs AdoptedChainE2E; then lab/lab mirror-security; fi
if runs TakeoverE2E && [[ -n ${KUBEONE_ORIGINAL:-} ]]; then lab/lab mirror-kubeone; fi
if runs AwsDemoE2E MigrationE2E; then lab/lab mirror "${between_versions[-1]}"; fi
if runs AwsDemoE2E; then lab/lab mirror "$readme_version"; fi
if runs AwsDemoE2E MachinesE2E ClusterApiE2E; then lab/lab mirror-cloud; fi
if runs ClusterApiE2E; then lab/lab mirror-cluster-api; fi
if runs ConformanceE2E; then lab/lab mirror-conformance; fi
if runs SystemsChainE2E; then
  for name in noble uutils jammy; do lab/lib/host-image.sh "$name"; done
  LAB_SYSTEMS=dnf lab/lib/mirror.sh systems "$readme_version" "$newest_version"
fi
if runs SystemsChainE2E ChangingRepositoryE2E HostUpdatesE2E; then lab/lib/host-image.sh dnf; fi
KUBEONE_TEMPORAL=$(lab/lib/temporal.sh)
# If this is not the pinned version, each test would otherwise try to replace it.
export KUBEONE_LAB=1 KUBEONE_TEMPORAL PATH=$PATH:${KUBEONE_TEMPORAL%/*}
if runs ProductionIT ComposeIT PackagesE2E SecuredServerIT; then lab/lib/temporal.sh server || note "the Temporal server for PostgreSQL could not be built"; fi
