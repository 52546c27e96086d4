# shellcheck shell=bash
# Purpose: the progress display and the install of ./quickstart, and the tools that it needs: a JDK, the build and Temporal.
# Inputs:  variables of quickstart, which sources this file
# Effect:  defines functions
# shellcheck disable=SC2154 # assigned in quickstart
set -euo pipefail

show() { printf '%s\n' "$*"; }

stamp() { printf '%d:%02d' $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)); }

# step TITLE USUAL_TIME COMMAND…: logs the command's output, shows the elapsed time, and prints
# the end of the log if it fails.
step() {
  local title=$1 usual=$2 start=$SECONDS pid code=0 said
  shift 2
  printf '\n== %s\n' "$title" >>"$log"
  "$@" >>"$log" 2>&1 </dev/null &
  pid=$!
  said=$SECONDS
  if [[ ! -t 1 ]]; then show "[$(stamp)] $title (usually $usual)"; fi
  while kill -0 "$pid" 2>/dev/null; do
    if [[ -t 1 ]]; then
      printf '\r\033[K[%s] %s (usually %s), %d s …' "$(stamp)" "$title" "$usual" $((SECONDS - start))
    elif ((SECONDS - said >= 30)); then
      said=$SECONDS
      show "[$(stamp)]   still running after $((SECONDS - start)) s: $(tail -n 1 "$log" | cut -c 1-100)"
    fi
    sleep 0.5
  done
  wait "$pid" || code=$?
  if [[ -t 1 ]]; then printf '\r\033[K'; fi
  if ((code != 0)); then
    show "[$(stamp)] $title: failed after $((SECONDS - start)) s. The last lines of $log:"
    tail -n 20 "$log" | sed 's/^/    /'
    return "$code"
  fi
  show "[$(stamp)] $title: done in $((SECONDS - start)) s"
}

java_is_there() {
  local javac=${JAVA_HOME:+$JAVA_HOME/bin/}javac version
  version=$("$javac" -version 2>&1) || return 1
  version=${version#javac }
  [[ ${version%%.*} =~ ^[0-9]+$ ]] && ((${version%%.*} >= 17))
}

install_java() {
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends openjdk-17-jdk-headless curl unzip ca-certificates
}

ensure_java() {
  if java_is_there; then return; fi
  if [[ $EUID != 0 ]] || ! command -v apt-get >/dev/null; then
    show "JDK 17 or newer was not found. Install one (Debian and Ubuntu: apt-get install openjdk-17-jdk-headless) and retry." >&2
    exit 1
  fi
  step "Installing a JDK" "1 min" install_java
}

up_to_date() {
  [[ -e $here/target/kubeone/lib/build ]] &&
    [[ -z $(find "$here" \( -name target -o -name .git -o -path "$here/lab" -o -path "$here/docs" \) -prune -o \
      \( -path '*/src/*' -o -name pom.xml \) -type f -newer "$here/target/kubeone/lib/.built" -print 2>/dev/null || echo unknown) ]]
}

build() {
  cd "$here"
  ./mvnw -q -B -ntp -Dquick -pl distribution -am package
  touch target/kubeone/lib/.built
}

# A background process of the parent cannot be waited for with "wait" here.
wait_for() {
  while kill -0 "$1" 2>/dev/null; do sleep 0.2; done
  cat "$folder/temporal.log"
  [[ -x $(tail -n 1 "$folder/temporal.log") ]]
}

mirror_has() { "$here/lab/lib/mirror.sh" check-minimal "$1" >/dev/null 2>&1; }

can_download() { "$here/lab/lib/mirror.sh" downloadable "$1"; }

# Real hosts get the README's release unless it would have to be compiled. Only root can extend a mirror.
choose_version() {
  if ! mirror_has "$readme_version" && ! { [[ $EUID == 0 ]] && can_download "$readme_version"; }; then
    kubernetes=${fallback_version#v}
    show "Installing Kubernetes $kubernetes, because the mirror lacks the README's release. To add it: lab/lab mirror $readme_version"
  fi
  export LAB_KUBERNETES=$kubernetes
}

versions() {
  show "Kubernetes            $kubernetes (mirror: $(mirror_has "v$kubernetes" && echo complete || echo not complete))"
  show "Java                  $( (java -version 2>&1 || echo none) | head -n 1)"
  show "Docker                $(docker version -f '{{.Server.Version}}' 2>/dev/null || echo 'not running')"
  show "Temporal server       $( ("${XDG_CACHE_HOME:-$HOME/.cache}/kubeone/bin/temporal" --version 2>/dev/null || temporal --version 2>/dev/null || echo 'not installed') | head -n 1)"
  show "kubeone-client        $("$client" version 2>/dev/null </dev/null | head -n 1 || echo 'not built yet')"
}

# crash_worker PID: kills the worker when the client with that PID reports the start of kubeadm init, and starts a new one.
crash_worker() {
  local worker moment="while kubeadm init is running"
  # A simulated kubeadm init can end before the kill.
  if [[ $KUBEONE_HOSTS == simulated ]]; then moment="in the middle of the install"; fi
  worker=$("$client" local status </dev/null | sed -n "s/^worker.* $KUBEONE_HOSTS, PID \([0-9]*\).*/\1/p")
  until grep -q 'kubeadm init: started' "$folder/install.log"; do
    if ! kill -0 "$1" 2>/dev/null; then
      show "[$(stamp)] The run ended before kubeadm init, so no worker was killed. To start over: ./quickstart --clean"
      return
    fi
    sleep 0.2
  done
  kill -9 "$worker"
  show ">>> Killed the worker process (kill -9 $worker) $moment. A new one starts in 5 s."
  sleep 5
  "$client" local start </dev/null >>"$log" 2>&1
  show ">>> A new worker is running. It continues the run, and repeats no finished step."
}

install_cluster() { # CLUSTER
  local code=0 install
  show "[$(stamp)] kubeone-client start-install -y -m $manifest"
  if [[ -n $crash ]]; then
    : >"$folder/install.log"
    ("$client" start-install -y -m "$manifest" </dev/null | tee "$folder/install.log") &
    install=$!
    crash_worker "$install"
    wait "$install" || code=$?
  else
    "$client" start-install -y -m "$manifest" </dev/null || code=$?
  fi
  if ((code != 0)); then
    show "[$(stamp)] The installation failed with exit code $code. Fix the cause,"
    show "         then resume with: $client start-install -m $manifest"
    show "         Status: $client status $1;  worker log: $client local logs"
    exit "$code"
  fi
}
