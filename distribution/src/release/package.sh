#!/usr/bin/env bash
# Purpose: build the release packages from the built distribution. Run by ./mvnw -Prelease package; see docs/getting-started/packages.md.
# Inputs:  VERSION; TIMESTAMP of all files; JAVA_HOME, the JDK whose runtime is bundled; BOM, the bill of materials;
#          IMAGE_BASE, the base of the worker's image: empty for the Dockerfile's default, or "none" to skip the image
# Effect:  replaces target/release.
set -euo pipefail
umask 022

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
checkout=$(cd "$here/../../.." && pwd)
out=$checkout/target/release
name=kubeone-$VERSION
SOURCE_DATE_EPOCH=$(date -d "$TIMESTAMP" +%s)
export SOURCE_DATE_EPOCH LC_ALL=C
modules=java.se,jdk.charsets,jdk.crypto.ec,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management
modules+=,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs

require() { # BINARY REMEDY
  if command -v "$1" >/dev/null; then return; fi
  echo "error: cannot build the release packages, because $1 is not installed. $2" >&2
  exit 1
}

# Without a cache directory, the launcher starts no background process.
client() { env -u HOME -u XDG_CACHE_HOME "$checkout/target/kubeone/bin/kubeone-client" "$@"; }

add_documents() {
  local share=$tree/share
  mkdir -p "$share"/{bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
  client completion bash >"$share/bash-completion/completions/kubeone-client"
  client completion zsh >"$share/zsh/vendor-completions/_kubeone-client"
  client completion fish >"$share/fish/vendor_completions.d/kubeone-client.fish"
  client document man -o "$share/man/man1"
  install -D -m 644 -t "$share/systemd" "$checkout/deploy/kubeone-worker.service"
  install -m 644 "$BOM" "$tree/bom.cdx.json"
}

# Other builds are identified by their time, which is not reproducible.
identify_by_content() {
  echo "$VERSION $(cat "$tree"/lib/*.jar | sha256sum | cut -c 1-16)" >"$tree/lib/build"
}

archive() { # FILE
  tar -C "$work" --sort=name --format=gnu --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --mode=u=rwX,go=rX -c "$name" | gzip -n >"$1"
}

# Each of Helm's native libraries takes about 30 MB.
remove_other_platforms() {
  local platform
  for platform in {linux,darwin}-{amd64,arm64}; do
    if [[ $platform == "linux-$architecture" ]]; then continue; fi
    if ! compgen -G "$tree/lib/$platform-*.jar" >/dev/null; then
      echo "warning: $name.tar.gz has no Helm library for $platform. To publish it, build with -Prelease,all-platforms." >&2
    fi
    rm -f "$tree/lib/$platform"-*.jar
    sed -i "s#:lib/$platform-[^:]*##" "$tree/lib/worker.classpath"
  done
}

image() {
  mkdir -p "$work/image/target"
  archive "$work/image/target/$name.tar.gz"
  cp "$checkout/deploy/Dockerfile.worker" "$work/image/Dockerfile"
  docker build -q --build-arg "VERSION=$VERSION" ${IMAGE_BASE:+--build-arg "BASE=$IMAGE_BASE"} -t "kubeone-worker:$VERSION" "$work/image"
  docker save "kubeone-worker:$VERSION" | gzip -n >"$out/kubeone-worker-$VERSION-image.tar.gz"
}

add_runtime() {
  "$JAVA_HOME/bin/jlink" --add-modules "$modules" --no-header-files --no-man-pages --strip-java-debug-attributes --output "$tree/runtime"
}

# Prints the Debian dependencies of the JVM and its core libraries. The desktop libraries are never loaded.
runtime_dependencies() (
  mkdir -p "$work/shlibs/debian"
  cd "$work/shlibs"
  : >debian/control
  # It warns about every library that the runtime itself provides.
  dpkg-shlibdeps -O --ignore-missing-info -l"$tree/runtime/lib/server" \
    "$tree"/runtime/lib/{server/libjvm,libjava,libjli,libnet,libnio,libzip}.so 2>warnings | sed 's/^shlibs:Depends=//' ||
    { cat warnings >&2 && exit 1; }
)

debian_package() {
  local root=$work/debian binary depends
  depends=$(runtime_dependencies)
  mkdir -p "$root"/{DEBIAN,opt,usr/bin,usr/share}
  cp -a "$tree" "$root/opt/kubeone"
  install -D -m 644 -t "$root/usr/lib/systemd/system" "$tree"/share/systemd/*
  cp -a "$tree"/share/{bash-completion,zsh,fish,man} "$root/usr/share/"
  rm -r "$root/opt/kubeone/share"
  gzip -9n "$root"/usr/share/man/man1/*
  install -D -m 644 "$tree/LICENSE" "$root/usr/share/doc/kubeone-temporal/copyright"
  # The kubeone launcher is not linked, because it would shadow an installed KubeOne.
  for binary in kubeone-client kubeone-worker; do ln -s "/opt/kubeone/bin/$binary" "$root/usr/bin/"; done
  install -m 755 "$here"/debian/{postinst,prerm} "$root/DEBIAN/"
  sed -e "s/@VERSION@/$VERSION/; s/@ARCHITECTURE@/$architecture/; s/@DEPENDS@/$depends/" \
    -e "s/@SIZE@/$(find "$root" -type f -printf '%s\n' | awk '{sum += $1} END {print int(sum / 1024)}')/" \
    "$here/debian/control" >"$root/DEBIAN/control"
  chmod -R u=rwX,go=rX "$root"
  find "$root" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
  dpkg-deb --root-owner-group -Zgzip --build "$root" "$out/kubeone-temporal_${VERSION}_$architecture.deb" >/dev/null
}

require dpkg-shlibdeps "Build on Debian or Ubuntu, after: apt-get install dpkg-dev"
require "$JAVA_HOME/bin/jlink" "Set JAVA_HOME to a JDK."
if [[ ${IMAGE_BASE:-} != none ]]; then require docker "Install it, or skip the image with -Dimage.base=none."; fi
architecture=$(dpkg --print-architecture)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tree=$work/$name
rm -rf "$out"
mkdir -p "$out"

tar -C "$work" -xzf "$checkout/target/$name.tar.gz"
add_documents
identify_by_content
archive "$out/$name.tar.gz"
remove_other_platforms
if [[ ${IMAGE_BASE:-} != none ]]; then image; fi
add_runtime
archive "$out/$name-linux-$architecture.tar.gz"
debian_package
(cd "$out" && sha256sum kubeone* >SHA256SUMS)
echo "Wrote the packages to $out"
