# shellcheck shell=bash
# Purpose: build Kubernetes' end-to-end suite from its Go module, and the images that its conformance tests use.
#          The images have the suite's own test binaries on Debian. BusyBox stands in for nginx.
# Inputs:  variables of mirror.sh, which sources this file
# Effect:  defines functions. Each skips what the mirror already has.
# shellcheck disable=SC2154 # assigned in mirror.sh
set -euo pipefail

conformance_binaries() { # <version>
  local out=$mirror/build/conformance-$1 package
  if [[ -e $out/ready ]]; then return; fi
  mkdir -p "$out"
  (
    enter_kubernetes_module "$1"
    export CGO_ENABLED=0
    go test -c -vet=off -mod=mod -trimpath -ldflags "-s -w $(kubernetes_flags "$1")" -o "$out/e2e.test" k8s.io/kubernetes/test/e2e
    for package in github.com/onsi/ginkgo/v2/ginkgo k8s.io/sample-apiserver k8s.io/kubernetes/test/images/{agnhost,nonewprivs}; do
      go build -mod=mod -trimpath -ldflags '-s -w' -o "$out/" "$package"
    done
    cd "$(go list -mod=mod -m -f '{{.Dir}}' k8s.io/kubernetes)/test/images"
    install -m 644 agnhost/porter/localhost.{crt,key} nautilus/html/* ../conformance/testdata/conformance.yaml "$out/"
  ) >>"$mirror/log/go-conformance-$1.log" 2>&1
  ln -sf "../../release/$1/bin/linux/amd64/kubectl" "$out/"
  touch "$out/ready"
}

conformance_base() {
  local work=$mirror/build/conformance-base
  if docker image inspect lab/conformance:1 >/dev/null 2>&1; then return; fi
  rm -rf "$work"
  debootstrap --variant=minbase --include=bind9-dnsutils,busybox,curl,iproute2,netcat-openbsd "$suite" "$work" \
    >"$mirror/log/conformance-base.log" 2>&1
  rm -rf "$work"/var/cache/apt/* "$work"/var/lib/apt/lists/* "$work"/usr/share/{doc,man,locale,info}
  # The tests are written for Alpine, where BusyBox provides the shell and every other command.
  ln -sf busybox "$work/bin/sh"
  mkdir "$work/busybox"
  chroot "$work" /bin/busybox --install -s /busybox
  tar -C "$work" -c . | docker import --change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/busybox' - lab/conformance:1 >/dev/null
  rm -rf "$work"
}

conformance_images() { # <version>
  local out=$mirror/build/conformance-$1 references reference name cluster_etcd
  references=$("$out/e2e.test" --list-images 2>>"$mirror/log/go-conformance-$1.log" | grep -E '/e2e-test-images/|/etcd:')
  for reference in $references; do
    name=${reference##*/}
    name=${name%:*}
    if [[ -s $(archive_of "$reference") ]]; then continue; fi
    if [[ $name == etcd ]]; then
      # The tag can be another patch version than kubeadm's, which the mirror has.
      cluster_etcd=$(required_images "$1" | grep /etcd:)
      docker load -q -i "$(archive_of "$cluster_etcd")" >/dev/null
      docker tag "$cluster_etcd" "$reference"
      save_image "$reference"
    elif grep -q " AS $name\$" "$lab/mirror/conformance.Dockerfile"; then
      cp "$lab/mirror/conformance.Dockerfile" "$out/Dockerfile"
      printf '%s\n' e2e.test ginkgo kubectl >"$out/.dockerignore"
      # Tests update pods from one tag to another, so the tags must be different images.
      docker build -q --target "$name" --label "tag=${reference##*:}" -t "$reference" "$out" >>"$mirror/log/docker-build.log" 2>&1
      save_image "$reference"
    fi
  done
}
