#!/usr/bin/env bash
# Purpose: pre-pull the images that a node needs to start.
# Inputs:  KUBERNETES_VERSION   without a leading v
#          IMAGE_REPOSITORY     the registry for all images, or "" for each image's default
#          ROLE                 control-plane or worker
#          SANDBOX_IMAGE        the pause image that containerd is configured with
#          ADDON_IMAGES         images of the addons that run on every node, one per line; pull failures are not fatal
#          API_SERVER_FLAGS, CONTROLLER_MANAGER_FLAGS, SCHEDULER_FLAGS, ETCD_FLAGS, ETCD_TAG   on control planes: see kubeadm/program-flags.sh
#          AT_ONCE              the number of parallel pulls; defaults to 10
# Effect:  images in containerd; existing images are not pulled again

# Only kubeadm knows the etcd and CoreDNS versions of a patch release.
wanted=$(kubeadm config images list --kubernetes-version "v$KUBERNETES_VERSION" ${IMAGE_REPOSITORY:+--image-repository "$IMAGE_REPOSITORY"})
# Few workers ever run CoreDNS. The control planes pull it, which shows that the registry has it.
if [[ $ROLE == worker ]]; then wanted=$(grep '/kube-proxy:' <<<"$wanted"); fi
wanted+=$'\n'$SANDBOX_IMAGE

present=$(ctr --namespace k8s.io images list -q)
logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT

# fetch <number> <image>: writes the output and the exit code to files
fetch() {
  local code=0
  pull "$2" "$logs/$1" || code=$?
  echo "$code" >"$logs/$1.code"
}
fetched() { [[ $(<"$logs/$1.code") == 0 ]]; }

# pull_all: pulls the missing images listed on standard input, AT_ONCE at a time
images=()
pull_all() {
  local image
  images=()
  while read -r image; do
    if [[ -n $image ]] && ! grep -qxF "$image" <<<"$present"; then
      while (($(jobs -rp | wc -l) >= ${AT_ONCE:-10})); do wait -n || true; done
      fetch "${#images[@]}" "$image" &
      images+=("$image")
    fi
  done
  wait
}

pull_all < <(sort -u <<<"$wanted")
for n in "${!images[@]}"; do
  if ! fetched "$n"; then
    not_pulled "${images[n]}" "$logs/$n" "check the registry, the mirror or the proxy in the manifest"
  fi
  changed "${images[n]}"
done
if [[ $ROLE != worker ]]; then try_program_flags; fi
pull_all < <(sort -u <<<"$ADDON_IMAGES")
for n in "${!images[@]}"; do
  if fetched "$n"; then changed "${images[n]}"; else echo "kubeone: could not pull addon image ${images[n]}"; fi
done
