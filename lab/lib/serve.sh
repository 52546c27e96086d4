#!/usr/bin/env bash
# Purpose: serve the mirror to lab hosts: files over HTTP, images from a registry, and both over TLS
#          under their public names.
# Usage:   serve.sh up | down | network-down | status
# Inputs:  see settings.sh
# Effect:  starts two background processes (PIDs in run/*.pid in the cache) that listen on all addresses of
#          this machine, and the proxy container <network>-front at .2 in the lab's network. Adds two iptables
#          rules. "up" does not restart running services. "down" fails while the network has hosts.
#          "network-down" removes the proxy, the network and the rules, but does not stop the processes.
set -euo pipefail
# shellcheck source=lab/lib/settings.sh
. "$(dirname "${BASH_SOURCE[0]}")/settings.sh"

front=$network-front

registry_config() {
  cat <<YAML
version: 0.1
log: {level: warn, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: $cache/registry}, delete: {enabled: true}}
http: {addr: ":$registry_port"}
YAML
}

# Images are pushed without their registry name, so that one registry can both mirror several registries and act as an air-gapped
# registry.
load_images() {
  local archive reference targets said=
  mkdir -p "$state/pushed"
  for archive in "$cache"/images/*.tar; do
    if [[ ! -e $archive || $state/pushed/${archive##*/}.variants -nt $archive ]]; then continue; fi
    if [[ -z $said ]]; then say "loading images into the lab's registry (about 20 s the first time)"; fi
    said=1
    reference=$(tar -xOf "$archive" manifest.json | jq -r '.[0].RepoTags[0]')
    case $reference in
      *.*/*) targets=("${reference#*/}") ;;
      */*) targets=("$reference") ;;
      *) targets=("library/$reference") ;;
    esac
    # kubeadm pulls coredns/coredns from its default registry, and coredns from any other registry.
    case ${targets[0]} in
      coredns/coredns:*) targets+=("${targets[0]#*/}") ;;
    esac
    "$lab/lib/push-image.py" "$archive" "http://127.0.0.1:$registry_port" "${targets[@]}"
    touch "$state/pushed/${archive##*/}.variants"
  done
}

# Creates the lab's CA, which only lab hosts trust, and the proxy's certificate.
certificates() {
  local tls=$cache/tls names
  names=$(well_known_names | awk '{printf "%sDNS:%s", (NR > 1 ? "," : ""), $1}')
  mkdir -p "$tls"
  chmod 700 "$tls"
  if [[ ! -s $tls/ca.crt ]]; then
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 \
      -subj '/CN=lab mirror' -keyout "$tls/ca.key" -out "$tls/ca.crt" 2>/dev/null
  fi
  if ! certified "$tls/front.crt"; then
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -CA "$tls/ca.crt" -CAkey "$tls/ca.key" \
      -subj '/CN=lab front' -addext "subjectAltName=$names" -addext 'basicConstraints=critical,CA:FALSE' \
      -keyout "$tls/front.key" -out "$tls/front.crt" 2>/dev/null
    cat "$tls/front.crt" "$tls/front.key" >"$tls/front.pem"
  fi
}

certified() { # CERTIFICATE: whether it is valid for every public name
  local name
  if [[ ! -s $1 ]]; then return 1; fi
  while read -r name _; do
    if ! openssl x509 -in "$1" -noout -checkhost "$name" | grep -q 'does match'; then return 1; fi
  done < <(well_known_names)
}

front_config() {
  printf 'global\n  maxconn 4096\ndefaults\n  mode http\n  timeout connect 5s\n  timeout client 10m\n  timeout server 10m\n'
  printf 'frontend well-known\n  bind :80\n  bind :443 ssl crt /etc/haproxy/front.pem\n'
  well_known_names | while read -r name folder; do
    case $folder in
      images | cloud) printf '  use_backend %s if { hdr(host) -i %s }\n' "$folder" "$name" ;;
      /) printf '  http-request set-path /release%%[path] if { hdr(host) -i %s } { path_beg /v1. }\n' "$name" ;;
      *) printf '  http-request set-path %s%%[path] if { hdr(host) -i %s }\n' "$folder" "$name" ;;
    esac
  done
  printf '  default_backend files\nbackend files\n  server files %s.1:%s\n' "$subnet_prefix" "$http_port"
  printf 'backend images\n  server images %s.1:%s\n' "$subnet_prefix" "$registry_port"
  printf 'backend cloud\n  server cloud %s.1:%s\n' "$subnet_prefix" "$cloud_port"
}

# Traffic that a host sends to the cluster's subnets before it has rules and routes for them must not leave the lab: a gateway that
# accepts connections to any address would pose as a pod, or keep an API server's connection to an aggregated API open
# indefinitely. The link-local range has the metadata service of the cloud in which this machine may run.
cluster_traffic() { # keep or free
  local range verdict rule
  for range in "${cluster_subnets[@]}" 169.254.0.0/16; do
    for verdict in '-p tcp -j REJECT --reject-with tcp-reset' '! -p tcp -j DROP'; do
      read -ra rule <<<"DOCKER-USER -i br-$network ! -o br-$network -d $range $verdict"
      if [[ $1 == free ]]; then
        iptables -w -D "${rule[@]}" 2>/dev/null || true
      elif ! iptables -w -C "${rule[@]}" 2>/dev/null; then
        iptables -w -I "${rule[@]}"
      fi
    done
  done
}

ensure_network() {
  if ! docker network inspect "$network" >/dev/null 2>&1; then
    docker network create --subnet "$subnet" -o com.docker.network.bridge.name="br-$network" "$network" >/dev/null
  fi
  cluster_traffic keep
}

network_down() {
  docker rm -f "$front" >/dev/null 2>&1 || true
  docker network rm "$network" >/dev/null 2>&1 || true
  cluster_traffic free
}

# A proxy started from another checkout may lack some names. It reloads its configuration without dropping connections.
teach_names() {
  local name
  while read -r name _; do
    if ! grep -qF " $name " "$state/$front.cfg"; then
      front_config >"$state/$front.cfg"
      docker kill -s USR2 "$front" >/dev/null
      return
    fi
  done < <(well_known_names)
}

start_front() {
  ensure_network
  if [[ $(docker inspect -f '{{.State.Running}}' "$front" 2>/dev/null) == true ]]; then
    teach_names
    return
  fi
  if ! docker image inspect lab/base:1 >/dev/null 2>&1; then docker import "$cache/build/base.tar" lab/base:1 >/dev/null; fi
  front_config >"$state/$front.cfg"
  docker rm -f "$front" >/dev/null 2>&1 || true
  docker run -d --name "$front" --label lab=front --network "$network" --ip "$subnet_prefix.2" --restart unless-stopped \
    -v "$state/$front.cfg:/etc/haproxy/lab.cfg:ro" -v "$cache/tls/front.pem:/etc/haproxy/front.pem:ro" \
    lab/base:1 /usr/sbin/haproxy -W -db -f /etc/haproxy/lab.cfg >/dev/null
}

# Serve only the directories that hosts may read, because the cache also contains keys.
public_folder() {
  local name
  mkdir -p "$cache/public"
  for name in release deb github; do ln -sfn "../$name" "$cache/public/$name"; done
}

up() {
  mkdir -p "$state" "$cache/registry"
  registry_config >"$state/registry.yaml"
  public_folder
  certificates
  start_process registry "$cache/build/registry/docker-registry" serve "$state/registry.yaml"
  start_process http python3 -m http.server --directory "$cache/public" "$http_port"
  until_true 20 "the registry (log: $state/registry.log)" curl -fsS "http://127.0.0.1:$registry_port/v2/"
  until_true 20 "the file server (log: $state/http.log)" curl -fsS "http://127.0.0.1:$http_port/release/"
  load_images
  start_front
}

down() {
  local hosts
  hosts=$(docker ps -aq --filter network="$network" --filter label=lab=host | wc -l)
  if ((hosts > 0)); then die "$hosts hosts still use the mirror. Remove them first; to list them, run: lab list"; fi
  network_down
  stop_process registry
  stop_process http
}

status() {
  local name
  for name in registry http dockerd; do
    if alive "$name"; then say "$name runs $(<"$state/$name.pid")"; else say "$name down"; fi
  done
  if [[ $(docker inspect -f '{{.State.Running}}' "$front" 2>/dev/null) == true ]]; then say "front runs"; else say "front down"; fi
}

case ${1:-} in
  up) locked serve up ;;
  down) locked serve down ;;
  network-down) network_down ;;
  status) status ;;
  *)
    sed -n '4p' "$0" >&2
    exit 2
    ;;
esac
