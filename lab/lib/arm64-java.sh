#!/usr/bin/env bash
# Purpose: create a JAVA_HOME that runs Debian's arm64 Java runtime under QEMU's user emulation.
# Inputs:  $1: an absolute path for the new directory; qemu-aarch64-static on PATH; this machine's apt sources
# Effect:  writes only to that directory. It installs no package, and adds no architecture to dpkg.
set -euo pipefail

home=${1:?usage: arm64-java.sh DIRECTORY}
root=$home/root
qemu=$(command -v qemu-aarch64-static)
mkdir -p "$home"/{bin,root,apt/lists/partial}
cd "$home/apt"
: >status
apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::State="$PWD" -o Dir::State::status="$PWD/status" -o Dir::Cache="$PWD")
"${apt[@]}" update
"${apt[@]}" download openjdk-17-jre-headless libc6 libgcc-s1 libstdc++6 zlib1g
for package in *.deb; do dpkg-deb -x "$package" "$root"; done

# The runtime's configuration files are absolute links to /etc.
runtime=$root/usr/lib/jvm/java-17-openjdk-arm64
while read -r link; do
  ln -sfn "$root$(readlink "$link")" "$link"
done < <(find "$runtime" -type l -lname '/*')
cp "$runtime/release" "$home/"

# By default, Java starts processes through an arm64 helper, which this machine's kernel cannot execute.
cat >"$home/bin/java" <<EOF
#!/bin/sh
exec "$qemu" -L "$root" "$runtime/bin/java" -Djdk.lang.Process.launchMechanism=FORK "\$@"
EOF
chmod +x "$home/bin/java"
