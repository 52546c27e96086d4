# shellcheck shell=sh
# Purpose: start the client. Sourced by kubeone-client and kubeone.
# Inputs:  home and launcher (set by the launcher);
#          JAVA_HOME or PATH: the Java installation; KUBEONE_CLIENT_JAVA_OPTS: additional JVM options,
#          separated by spaces; XDG_CACHE_HOME
# Effect:  replaces this shell with the client. The first run of a version also starts a background
#          process that runs common commands against a stub server and saves the loaded classes in the
#          user's cache directory (a class data archive, or an AOT cache on Java 25 and later). This
#          optional file speeds up later runs.

: "${home:?}" "${launcher:?}"
# shellcheck source=distribution/src/bin/java.sh
. "$home/lib/java.sh"

main=dev.kubeone.client.Main
warm_up=dev.kubeone.client.warmup.WarmUp
# A command uses one connection for about a second, so the optimizing compiler and native transport do not pay off. Not compiling
# methods that are called fewer than 2,000 times saves CPU time too.
netty=io.grpc.netty.shaded.io.netty
quick="-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10 -XX:+UseSerialGC -D$netty.jfr.enabled=false -D$netty.transport.noNative=true"
# Otherwise picocli opens every jar in search of Groovy, which takes a sixth of the time of --help.
quick="$quick -Dpicocli.disable.closures=true"

# By default, Java relocates the archive and rewrites every pointer in it, which takes 0.1 s. Other JVMs may not recognize the
# option that disables relocation.
at_its_place="-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"

# Sets archive and the option that uses it. Leaves archive empty if there is no cache location.
archive_path() {
  archive=
  cache=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
  [ -n "$cache" ] || return 0
  IFS= read -r build <"$home/lib/build" || [ -n "$build" ] || return 0
  archive=$cache/kubeone/cds/$(printf '%s' "$home $build $java_program $java_version" | cksum | tr ' ' -).jsa
  if [ "$major" -ge 25 ]; then use=-XX:AOTCache=; else use=-XX:SharedArchiveFile=; fi
}

low_priority_java() {
  # shellcheck disable=SC2086 # one word per option
  nice -n 10 "$java" $quick -Xlog:disable -Dkubeone.home="$home" -cp "$class_path" "$@"
}

# write_archive FILE: before Java 25, writes a static archive, because a dynamic one omits classes that were compiled for Java 5,
# such as all of picocli.
write_archive() {
  if [ "$major" -ge 25 ]; then
    low_priority_java -XX:AOTCacheOutput="$1" "$warm_up"
  else
    low_priority_java -XX:DumpLoadedClassList="$1.config" "$warm_up" &&
      low_priority_java -Xshare:dump -XX:SharedClassListFile="$1.config" -XX:SharedArchiveFile="$1"
  fi
}

# The lock directory prevents concurrent commands from creating the same archive. A lock older than ten minutes was left by a
# killed process.
make_archive() {
  folder=${archive%/*}
  mkdir -p "$folder" 2>/dev/null || return 0
  [ -w "$folder" ] || return 0
  find "$folder" -maxdepth 1 -name '*.lock' -mmin +10 -exec rmdir {} + 2>/dev/null || true
  mkdir "$archive.lock" 2>/dev/null || return 0
  (
    trap 'rm -f "$archive.$$" "$archive.$$.config"; rmdir "$archive.lock"' EXIT
    trap '' HUP INT
    write_archive "$archive.$$" || exit 0
    [ ! -s "$archive.$$" ] || mv -f "$archive.$$" "$archive"
    find "$folder" -maxdepth 1 -name '*.jsa' -mtime +30 -exec rm -f {} +
  ) </dev/null >/dev/null 2>&1 &
}

find_java
class_path client shared
archive_path
share=
if [ -n "$archive" ]; then
  if [ -s "$archive" ]; then share=$use$archive; else make_archive; fi
fi

# Without the optimizing compiler, "kubeconfig generate" needs ten times as long for its RSA key.
case " $* " in *" generate "*) quick="$quick -XX:TieredStopAtLevel=4" ;; esac

# Show JVM errors, but suppress warnings about an incompatible archive.
# shellcheck disable=SC2086 # one word per option
exec "$java" $quick ${share:+$at_its_place "$share"} -Xlog:disable -Xlog:all=error:stderr \
  -Dkubeone.home="$home" -Dkubeone.launcher="$launcher" ${KUBEONE_CLIENT_JAVA_OPTS:-} -cp "$class_path" "$main" "$@"
