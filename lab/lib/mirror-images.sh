# shellcheck shell=bash
# Purpose: build the mirror's container images as archives.
# Inputs:  variables of mirror.sh, which sources this file
# Effect:  defines functions. Each skips what the mirror already has.
# shellcheck disable=SC2154 # assigned in mirror.sh
set -euo pipefail

# archive <reference>: images/<path>_<tag>.tar, without the registry's name
archive_of() {
  local path=${1#*/}
  path=${path//\//_}
  echo "$mirror/images/${path/:/_}.tar"
}

# static_image <reference> <docker change> <file…>: builds an image with only these files in /usr/local/bin.
static_image() {
  local reference=$1 change=$2 archive root file
  shift 2
  archive=$(archive_of "$reference")
  if [[ -s $archive ]]; then return; fi
  root=$(mktemp -d)
  mkdir -p "$root"/{usr/local/bin,tmp,etc}
  chmod 1777 "$root/tmp"
  printf 'root:x:0:0:root:/:/\nnobody:x:65534:65534:nobody:/:/\n' >"$root/etc/passwd"
  for file in "$@"; do
    cp "$file" "$root/usr/local/bin/"
    # Position-independent executables need the loader even if they use no shared libraries.
    if readelf -l "$file" 2>/dev/null | grep -q /lib64/ld-linux-x86-64.so.2; then install -D -m 755 /lib64/ld-linux-x86-64.so.2 "$root/lib64/ld-linux-x86-64.so.2"; fi
  done
  tar -C "$root" -c . | docker import --change "$change" - "$reference" >/dev/null
  rm -rf "$root"
  save_image "$reference"
}

save_image() { # <reference>
  local archive
  archive=$(archive_of "$1")
  docker save -o "$archive.part" "$1"
  mv "$archive.part" "$archive"
}

# A minimal Debian image with the network tools that kube-proxy, the lab's CNI and the lab's load balancer use.
base_image() {
  local work=$mirror/build/base tar=$mirror/build/base.tar
  if [[ ! -s $tar ]]; then
    rm -rf "$work"
    debootstrap --variant=minbase --include=iptables,nftables,conntrack,ipset,kmod,iproute2,haproxy \
      "$suite" "$work" >"$mirror/log/base.log" 2>&1
    rm -rf "$work"/var/cache/apt/* "$work"/var/lib/apt/lists/* "$work"/usr/share/{doc,man,locale,info} "$work"/etc/apt/sources.list
    tar -C "$work" -cf "$tar.part" .
    mv "$tar.part" "$tar"
    rm -rf "$work"
  fi
  if ! docker image inspect lab/base:1 >/dev/null 2>&1; then docker import "$tar" lab/base:1 >/dev/null; fi
}

# based_image <reference> <dockerfile lines> <file…>: builds an image on top of the base image.
based_image() {
  local reference=$1 lines=$2 archive context
  shift 2
  archive=$(archive_of "$reference")
  if [[ -s $archive ]]; then return; fi
  context=$(mktemp -d)
  cp "$@" "$context/"
  printf 'FROM lab/base:1\n%s\n' "$lines" >"$context/Dockerfile"
  docker build -q -t "$reference" "$context" >/dev/null 2>>"$mirror/log/docker-build.log"
  rm -rf "$context"
  save_image "$reference"
}

busybox_image() { # <reference>
  local root
  if [[ -s $(archive_of "$1") ]]; then return; fi
  root=$(mktemp -d)
  (cd "$root" && chmod 755 . && chown _apt . && apt-get download busybox-static >/dev/null 2>&1 && dpkg-deb -x busybox-static_*.deb x)
  mkdir -p "$root/r"/{bin,sbin,usr/bin,usr/sbin,tmp,etc,www,root}
  mv "$root/x/bin/busybox" "$root/r/bin/busybox"
  chroot "$root/r" /bin/busybox --install -s
  printf 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/sh\n' >"$root/r/etc/passwd"
  tar -C "$root/r" -c . | docker import --change 'CMD ["/bin/sh"]' --change 'ENV PATH=/bin:/sbin:/usr/bin:/usr/sbin' - "$1" >/dev/null
  rm -rf "$root"
  save_image "$1"
}

required_images() { # <version>
  "$mirror/release/$1/bin/linux/amd64/kubeadm" config images list --kubernetes-version "$1" 2>/dev/null
}

# Uses the image names and tags that this kubeadm version requires.
kubernetes_images() { # <version>
  local version=$1 binaries=$mirror/release/$1/bin/linux/amd64 reference name
  while read -r reference; do
    name=${reference##*/}
    name=${name%%:*}
    case $name in
      kube-proxy) based_image "$reference" $'COPY kube-proxy /usr/local/bin/\nENTRYPOINT ["/usr/local/bin/kube-proxy"]' "$binaries/kube-proxy" ;;
      kube-*) static_image "$reference" "ENTRYPOINT [\"/usr/local/bin/$name\"]" "$binaries/$name" ;;
      coredns) static_image "$reference" 'ENTRYPOINT ["/usr/local/bin/coredns"]' "$mirror/build/coredns/coredns" ;;
      pause) static_image "$reference" 'ENTRYPOINT ["/usr/local/bin/pause"]' "$mirror/build/pause/pause" ;;
      etcd) etcd_image "$reference" ;;
    esac
  done < <(required_images "$version")
}

extra_images() {
  local newest=${versions[-1]} registry tag
  registry=registry.k8s.io
  static_image "$registry/metrics-server/metrics-server:$metrics_server_version" 'ENTRYPOINT ["/usr/local/bin/metrics-server"]' \
    "$mirror/build/metrics-server/metrics-server"
  for tag in "${node_cache_versions[@]}"; do
    based_image "$registry/dns/k8s-dns-node-cache:$tag" \
      $'COPY coredns node-cache.sh /usr/local/bin/\nENTRYPOINT ["sh", "/usr/local/bin/node-cache.sh"]' \
      "$mirror/build/node-cache/coredns" "$lab/mirror/node-cache.sh"
  done
  based_image "ghcr.io/flannel-io/flannel:$flannel_version" $'COPY flanneld install-conf /opt/bin/\nENTRYPOINT ["/opt/bin/flanneld"]' \
    "$mirror"/build/flannel/{flanneld,install-conf}
  based_image "ghcr.io/flannel-io/flannel-cni-plugin:$flannel_plugin_version" 'COPY flannel /flannel' "$mirror/build/flannel-plugin/flannel"
  busybox_image docker.io/library/busybox:1.35
  based_image "$registry/lab/cni:1" 'COPY kubectl /usr/local/bin/' "$mirror/release/$newest/bin/linux/amd64/kubectl"
}

aws_controller_images() { printf 'registry.k8s.io/provider-aws/cloud-controller-manager:%s\n' "${aws_controller_versions[@]}"; }

aws_controller() {
  local base=k8s.io/cloud-provider-aws program=aws-cloud-controller-manager image
  CGO_ENABLED=0 go_build "aws-$aws_controller_source" "" "$base@$aws_controller_source" "$program=$base/cmd/$program"
  for image in $(aws_controller_images); do
    static_image "$image" "ENTRYPOINT [\"/usr/local/bin/$program\"]" "$mirror/build/aws-$aws_controller_source/$program"
  done
}

hetzner_controller_image() { echo "docker.io/hetznercloud/hcloud-cloud-controller-manager:$hetzner_controller_version"; }

hetzner_controller() {
  local source=$mirror/src/hetzner-controller
  mkdir -p "$source"
  cp "$lab/cloud/hetzner-controller/main.go" "$source/"
  CGO_ENABLED=0 go_build hetzner-controller "" "k8s.io/cloud-provider@v0.34.4,github.com/hetznercloud/hcloud-go/v2@v2.13.1" hetzner-controller=.
  static_image "$(hetzner_controller_image)" 'ENTRYPOINT ["/usr/local/bin/hetzner-controller"]' "$mirror/build/hetzner-controller/hetzner-controller"
}

machine_controller_image() { echo "quay.io/kubermatic/machine-controller:$machine_controller_version"; }
system_manager_image() { echo "quay.io/kubermatic/operating-system-manager:$system_manager_version"; }

machine_controller() {
  local base=k8c.io/machine-controller version=$machine_controller_source
  CGO_ENABLED=0 go_build machine-controller "" "$base@$version,$base/sdk@$version" \
    machine-controller=$base/cmd/machine-controller webhook=$base/cmd/webhook
  static_image "$(machine_controller_image)" 'CMD ["/usr/local/bin/machine-controller"]' "$mirror"/build/machine-controller/{machine-controller,webhook}
}

system_manager() {
  local base=k8c.io/operating-system-manager source=$mirror/src/operating-system-manager
  if [[ ! -e $source/ready ]]; then
    mkdir -p "$source"
    # One dependency needs a replace directive, which is honored only in the main module.
    printf 'module lab\n\nreplace github.com/ajeddeloh/go-json => github.com/coreos/go-json %s\n' \
      v0.0.0-20231102161613-e49c8866685a >"$source/go.mod"
  fi
  CGO_ENABLED=0 go_build operating-system-manager "" "$base@$system_manager_source" \
    osm-controller=$base/cmd/osm-controller webhook=$base/cmd/webhook
  static_image "$(system_manager_image)" 'CMD ["/usr/local/bin/osm-controller"]' "$mirror"/build/operating-system-manager/{osm-controller,webhook}
}

# The Cluster API controllers run outside the lab's clusters, so the mirror provides binaries and CRDs.
cluster_api() {
  local base=sigs.k8s.io/cluster-api definitions=$mirror/build/cluster-api/definitions source
  CGO_ENABLED=0 go_build cluster-api "" "$base@$cluster_api_version" manager=$base kubeadm-bootstrap=$base/bootstrap/kubeadm
  if [[ -d $definitions ]]; then return; fi
  source=$(cd "$mirror/src/cluster-api" && go list -m -f '{{.Dir}}' "$base")
  mkdir -p "$definitions.part"
  install -m 644 "$source"/{,bootstrap/kubeadm/}config/crd/bases/*cluster.x-k8s.io_*.yaml "$definitions.part"
  mv "$definitions.part" "$definitions"
}

# Unpacks Debian's registry binary without installing the package, so that no service starts.
registry_program() {
  if [[ -x $mirror/build/registry/docker-registry ]]; then return; fi
  mkdir -p "$mirror/build/registry"
  (
    cd "$mirror/build/registry"
    chown _apt .
    apt-get download docker-registry >/dev/null 2>&1
    dpkg-deb --fsys-tarfile docker-registry_*.deb | tar -x --strip-components=3 ./usr/bin/docker-registry
  )
}

