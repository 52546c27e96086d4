# shellcheck shell=sh
# Purpose: functions shared by both launchers to find Java and build the class path.
# Inputs:  home (set by the launcher), LC_ALL, LC_CTYPE, LANG; JAVA_HOME and PATH, unless a runtime is bundled
# Effect:  defines functions; prints nothing and starts no process unless there is a problem.

: "${home:?}"

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

# Java takes the encoding of file names, arguments and variables from the locale, and uses ASCII if the locale is not set or not
# installed. Exports a UTF-8 locale that exists, unless the user has selected another encoding. macOS and musl always use UTF-8.
use_utf8() {
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
    *[Uu][Tt][Ff]8* | *[Uu][Tt][Ff]-8*) ;;
    *.*) return 0 ;;
  esac
  if [ -d /usr/lib/locale/C.utf8 ] || [ -d /usr/lib/locale/C.UTF-8 ]; then
    export LC_ALL=C.UTF-8
  elif [ -d /usr/lib/locale ] && utf8=$(locale -a 2>/dev/null | grep -i -m 1 '\.utf-\{0,1\}8$'); then
    export LC_ALL="$utf8"
  fi
}

# Sets java and java_version, and the locale that Java needs. Reads the version from the release file of the JDK or JRE, because
# running java -version takes as long as a whole command.
find_java() {
  use_utf8
  if [ -x "$home/runtime/bin/java" ]; then
    java=$home/runtime/bin/java
  elif [ -n "${JAVA_HOME:-}" ]; then
    java=$JAVA_HOME/bin/java
    [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, but it does not contain an executable bin/java." \
      "Set JAVA_HOME to an installation of Java 17 or newer, or unset it to use the java on PATH."
  else
    java=$(command -v java) || fail "Java 17 or newer is required, but java was not found on PATH." \
      "Install it (Debian and Ubuntu: apt-get install openjdk-17-jre-headless) or set JAVA_HOME."
  fi
  java_program=$(readlink -f "$java" 2>/dev/null) || java_program=$java
  java_version=
  release=${java_program%/bin/java}/release
  if [ -r "$release" ]; then
    while IFS='=' read -r key value; do
      if [ "$key" = JAVA_VERSION ]; then
        java_version=${value#\"}
        java_version=${java_version%%\"*}
      fi
    done <"$release"
  fi
  if [ -z "$java_version" ]; then
    java_version=$("$java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p' | head -n 1)
  fi
  major=${java_version%%[!0-9]*}
  case $major in
    '') fail "Could not determine the version of $java; Java 17 or newer is required." ;;
    ?) old=1 ;;
    *) if [ "$major" -lt 17 ]; then old=1; else old=; fi ;;
  esac
  [ -z "$old" ] || fail "$java is Java $java_version; Java 17 or newer is required." \
    "Set JAVA_HOME to a newer version (Debian and Ubuntu: apt-get install openjdk-17-jre-headless)."
}

# class_path NAME…: sets class_path from the lists lib/NAME.classpath.
class_path() {
  class_path=
  for list in "$@"; do
    IFS= read -r jars <"$home/lib/$list.classpath" || [ -n "$jars" ] || fail "$home/lib/$list.classpath is missing or empty."
    IFS=:
    for jar in $jars; do
      class_path=$class_path${class_path:+:}$home/$jar
    done
    unset IFS
  done
}
