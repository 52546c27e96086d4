# shellcheck shell=bash
# Purpose: the mirror's Kubernetes binaries: downloaded if possible, otherwise built from the Go module.
# Inputs:  variables of mirror.sh, which sources this file
# Effect:  defines functions. Each skips what the mirror already has.
# shellcheck disable=SC2154 # assigned in mirror.sh
set -euo pipefail

# The go.mod of k8s.io/kubernetes replaces its staging modules with local paths. They are published as v0.<minor>.<patch>.
kubernetes_module() { # <version>
  local version=$1 source
  go mod download "k8s.io/kubernetes@$version" # with -json, its error would not reach the log
  source=$(go mod download -json "k8s.io/kubernetes@$version" | sed -nE 's/^\t"Dir": "(.*)",?$/\1/p')
  {
    echo "module lab"
    awk '$1 == "go" {print}' "$source/go.mod"
    grep -E '^godebug' "$source/go.mod" || true
    echo "require k8s.io/kubernetes $version"
    echo "replace ("
    awk -v v="v0.${version#v1.}" '$2 == "=>" && $3 ~ /^\.\/staging\// {print " " $1 " => " $1 " " v}' "$source/go.mod"
    echo ")"
  } >go.mod
  {
    printf '//go:build tools\npackage lab\nimport (\n'
    printf ' _ "k8s.io/kubernetes/cmd/%s"\n' "${node_binaries[@]}" "${control_plane_binaries[@]}"
    echo ")"
  } >tools.go
  go mod tidy -e
}

kubernetes_flags() { # <version>
  local version=$1 rest=${1#v1.} package
  for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
    printf -- '-X %s.%s ' \
      "$package" "gitVersion=$version" "$package" "gitMajor=1" "$package" "gitMinor=${rest%%.*}" \
      "$package" "gitTreeState=clean" "$package" "gitCommit=0000000000000000000000000000000000000000" \
      "$package" "buildDate=2026-01-01T00:00:00Z"
  done
}

# Order of preference: official binaries, conda-forge packages, a build from source.
official_programs() {
  [[ ${LAB_BUILD:-0} != 1 ]] && curl -fsS -m 5 -o /dev/null https://dl.k8s.io/release/stable.txt 2>/dev/null
}

download_program() { # <version> <name> <file>
  local url=https://dl.k8s.io/release/$1/bin/linux/amd64/$2
  curl -fsSL -o "$3.part" "$url"
  [[ $(sha256sum "$3.part" | cut -d' ' -f1) == "$(curl -fsSL "$url.sha256")" ]]
  chmod 755 "$3.part"
  mv "$3.part" "$3"
}

# conda-forge provides all seven binaries for some versions. Requires micromamba, and fails if the version is unavailable.
from_conda_forge() { # <version> <option…>
  [[ ${LAB_BUILD:-0} != 1 ]] && command -v micromamba >/dev/null &&
    micromamba create -y -q "${@:2}" -c conda-forge kubernetes-{server,node,client}="${1#v}"
}

has_packaged_programs() { from_conda_forge "$1" --dry-run -p "$mirror/src/conda-$1" >/dev/null 2>&1; }

packaged_programs() { # <version> <folder>
  local place=$mirror/src/conda-$1 name
  rm -rf "$place"
  from_conda_forge "$1" -p "$place" >>"$mirror/log/conda.log" 2>&1 || return 1
  for name in "${node_binaries[@]}" "${control_plane_binaries[@]}"; do
    install -m 755 "$place/bin/$name" "$2/$name.part" || return 1
    mv "$2/$name.part" "$2/$name" || return 1
  done
  rm -rf "$place"
}

enter_kubernetes_module() { # <version>
  mkdir -p "$mirror/src/kubernetes-$1"
  cd "$mirror/src/kubernetes-$1"
  if [[ ! -e ready ]]; then
    kubernetes_module "$1"
    touch ready
  fi
}

build_program() { # <version> <name> <file>
  local source=$mirror/src/kubernetes-$1
  (
    enter_kubernetes_module "$1"
    CGO_ENABLED=0 go build -mod=mod -trimpath -ldflags "-s -w $(kubernetes_flags "$1")" -o "$source/$2" "k8s.io/kubernetes/cmd/$2"
  ) >>"$mirror/log/go-kubernetes-$1.log" 2>&1
  mv "$source/$2" "$3"
}

kubernetes_binaries() { # <version>
  local out=$mirror/release/$1/bin/linux/amd64 name packaged=""
  mkdir -p "$out"
  for name in "${node_binaries[@]}" "${control_plane_binaries[@]}"; do
    if [[ -s $out/$name.sha256 ]]; then continue; fi
    if official_programs; then
      download_program "$1" "$name" "$out/$name"
    elif [[ $packaged ]] || packaged_programs "$1" "$out"; then
      packaged=1
    else
      build_program "$1" "$name" "$out/$name"
    fi
    with_sha256 "$out/$name"
  done
}
