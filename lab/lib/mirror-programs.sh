# shellcheck shell=bash
# Purpose: provide the mirror's Go binaries: downloaded if possible, otherwise built from their modules.
# Inputs:  variables of mirror.sh, which sources this file
# Effect:  defines functions. Each skips what the mirror already has.
# shellcheck disable=SC2154 # assigned in mirror.sh
set -euo pipefail

# part <title> <command…>: runs the command and records its duration. Do not call it in a condition, which disables errexit.
part() {
  local title=$1 start=$SECONDS took
  # shellcheck disable=SC2064 # the title is local
  trap "say $(printf %q "lab: could not build $title. The logs are in $mirror/log") >&2" EXIT
  "${@:2}"
  trap - EXIT
  took=$((SECONDS - start))
  if ((took > 0)); then printf '  %-44s %4d s\n' "$title" "$took" | tee -a "$mirror/log/times.txt"; fi
}

use_go() {
  if [[ -n ${go_binary:-} ]]; then return; fi
  go_binary=$("$lab/lib/machine.sh" go)
  export PATH=${go_binary%/*}:$PATH GOFLAGS="${GOFLAGS:-} -p=${LAB_JOBS:-$(nproc)}"
}

# go_for <image…>: sets up Go if any of the images still needs to be built.
go_for() {
  local image
  for image in "$@"; do
    if [[ ! -s $(archive_of "$image") ]]; then use_go; fi
  done
}

with_sha256() { # <file>: writes only the digest, like the official .sha256 files
  sha256sum "$1" | cut -d' ' -f1 | tr -d '\n' >"$1.sha256"
}

# go_build <name> <flags> <module@version,…> <binary=package…>
# Builds into build/<name>. A temporary module depends on the given modules, so that their replace directives are ignored.
go_build() {
  local name=$1 flags=$2 modules=$3 pair
  shift 3
  local source=$mirror/src/$name out=$mirror/build/$name
  mkdir -p "$source" "$out"
  (
    cd "$source"
    if [[ ! -e go.mod ]]; then go mod init lab; fi
    if [[ ! -e ready ]]; then
      # shellcheck disable=SC2086 # one word per module
      go get ${modules//,/ }
      touch ready
    fi
    for pair in "$@"; do
      if [[ -x $out/${pair%%=*} ]]; then continue; fi
      go build -mod=mod -trimpath -ldflags "-s -w $flags" -o "$out/.part" "${pair#*=}"
      mv "$out/.part" "$out/${pair%%=*}"
    done
  ) >>"$mirror/log/go-$name.log" 2>&1
}

cni_plugins() {
  local archive=$mirror/cni-plugins-linux-amd64-$cni_version.tgz base=github.com/containernetworking/plugins
  local pairs=() path
  if [[ -s $archive.sha256 ]]; then return; fi
  for path in main/bridge main/loopback main/ptp main/host-device main/ipvlan main/macvlan main/vlan \
    ipam/host-local ipam/static meta/portmap meta/firewall meta/tuning meta/bandwidth meta/sbr; do
    pairs+=("${path#*/}=$base/plugins/$path")
  done
  CGO_ENABLED=0 go_build cni "-X $base/pkg/utils/buildversion.BuildVersion=$cni_version" "$base@$cni_version" "${pairs[@]}"
  tar -C "$mirror/build/cni" --owner=0 --group=0 -czf "$archive" .
  with_sha256 "$archive"
}

etcd() { # <server version>
  local tools=${etcd_tools[${1%.*}]} base=go.etcd.io/etcd
  CGO_ENABLED=0 go_build "etcd-$1" "" "$base/server/v3@${etcd_sources[$1]:-$1}" etcd=$base/server/v3
  CGO_ENABLED=0 go_build "etcdctl-$tools" "" "$base/etcdctl/v3@$tools,$base/etcdutl/v3@$tools" \
    etcdctl=$base/etcdctl/v3 etcdutl=$base/etcdutl/v3
}

# Builds CoreDNS with only the plugins that a cluster's Corefile uses. The full set needs three cloud SDKs and takes six times as
# long to build.
coredns() {
  coredns_with coredns errors log health ready kubernetes metrics forward cache loop reload loadbalance rewrite hosts template whoami
}

node_cache() {
  coredns_with node-cache errors bind cache forward health loop metrics reload
}

coredns_with() { # <name> <plugin…>
  local name=$1 source=$mirror/src/$1 plugin
  shift
  mkdir -p "$source"
  {
    printf 'package main\nimport (\n "github.com/coredns/coredns/coremain"\n'
    for plugin in "$@"; do
      printf ' _ "github.com/coredns/coredns/plugin/%s"\n' "$plugin"
    done
    printf ')\nfunc main() { coremain.Run() }\n'
  } >"$source/main.go"
  CGO_ENABLED=0 go_build "$name" "" "github.com/coredns/coredns@$coredns_source" coredns=.
}

containerd() { # <version>
  local base=github.com/containerd/containerd/v2
  CGO_ENABLED=0 go_build "containerd-$1" "-X $base/version.Version=$1" "$base@$1" \
    containerd=$base/cmd/containerd containerd-shim-runc-v2=$base/cmd/containerd-shim-runc-v2 ctr=$base/cmd/ctr
}

runc() { # with seccomp, as the distributions build it; links to libseccomp.so.2
  GOFLAGS="${GOFLAGS:-} -tags=seccomp" CGO_ENABLED=1 go_build runc "" "github.com/opencontainers/runc@$runc_version" \
    runc=github.com/opencontainers/runc
}

metrics_server() {
  local base=sigs.k8s.io/metrics-server
  CGO_ENABLED=0 go_build metrics-server "-X $base/pkg/version.gitVersion=$metrics_server_version" \
    "$base@$metrics_server_version" metrics-server=$base/cmd/metrics-server
}

# Builds Flannel without the backends that need a cloud SDK or a kernel module that lab machines lack. Its CNI plugin is built
# from the module that originally contained it.
flannel() {
  local base=github.com/flannel-io/flannel plugin=github.com/containernetworking/plugins/plugins/meta/flannel
  local source=$mirror/src/flannel module
  if [[ ! -x $mirror/build/flannel/install-conf ]]; then
    mkdir -p "$source"
    module=$(go mod download -json "$base@$flannel_version" | sed -nE 's/^\t"Dir": "(.*)",?$/\1/p')
    grep -vE 'pkg/backend/(extension|ipip|ipsec|tencentvpc|udp|wireguard)"' "$module/main.go" >"$source/main.go"
    CGO_ENABLED=0 go_build flannel "-X $base/pkg/version.Version=$flannel_version" "$base/pkg/version@$flannel_version" \
      flanneld=. install-conf=$base/cmd/install_conf
  fi
  CGO_ENABLED=0 go_build flannel-plugin "" "$plugin@v0.9.1,github.com/containernetworking/cni@v1.3.0" flannel=$plugin
}

pause() {
  mkdir -p "$mirror/build/pause"
  if [[ -x $mirror/build/pause/pause ]]; then return; fi
  gcc -static -Os -s -o "$mirror/build/pause/pause" "$lab/mirror/pause.c"
}

# Installs moto, an AWS emulator, in a dedicated Python virtual environment.
moto() {
  local home=$mirror/moto-$moto_version
  if [[ -x $home/bin/ready ]]; then return; fi
  rm -rf "$home"
  python3 -m venv "$home"
  "$home/bin/pip" install -q --disable-pip-version-check "moto[server,ec2,elb]==$moto_version" >>"$mirror/log/moto.log" 2>&1
  ln -sfn python3 "$home/bin/ready"
  ln -sfn "$home" "$mirror/moto"
}
