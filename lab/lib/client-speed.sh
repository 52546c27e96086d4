#!/usr/bin/env bash
# Purpose: measure the client with a simulated cluster on the local server.
# Usage:   client-speed.sh          the response time of `--help` and `status`, and that of a JVM that runs an empty main method
#          client-speed.sh BUILD    the processor time of `validate` and `kubeconfig`, and that of the client in another build's directory
# Inputs:  JAVA_HOME or PATH. Requires target/kubeone and an idle machine.
# Effect:  prints 15 lines for each command: its name, its milliseconds and those of the baseline.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"
# shellcheck source=lab/lib/simulated.sh
. "$lab/lib/simulated.sh"

install() { # NAME [BUILD]
  enter "$@"
  manifest prod 1 4 >kubeone.yaml
  run apply -y
  await_archives
}

against_jvm() {
  local jdk=${JAVA_HOME:+$JAVA_HOME/bin/} bare
  echo 'class Empty { public static void main(String[] arguments) {} }' >Empty.java
  "${jdk}javac" Empty.java
  for _ in {1..15}; do
    client=${jdk}java measure -cp . Empty
    bare=$elapsed
    measure --help
    printf 'help\t%s\t%s\n' "$elapsed" "$bare"
    measure status prod
    printf 'status\t%s\t%s\n' "$elapsed" "$bare"
  done
}

against_build() { # ARGUMENT… of the client
  local theirs
  for _ in {1..15}; do
    enter theirs
    measure "$@"
    theirs=$cpu
    enter ours
    measure "$@"
    printf '%s\t%s\t%s\n' "$1" "$cpu" "$theirs"
  done
}

install ours
if [[ -z ${1:-} ]]; then
  against_jvm
else
  install theirs "$1"
  against_build validate
  against_build kubeconfig prod
fi
