#!/usr/bin/env bash
# Purpose: functions that tell what is on a host already, is not ours, and matters to a node; see Foreign.java.
# Inputs:  SYSCTLS   names of the settings that a node needs, separated by spaces
#          units     states of units, see observe.sh
#          first     configuration of the pod network that containerd takes, or ""
#          taken     ports of a node that somebody listens on, separated by spaces
#          ADDRESS   that the host's node is to have
#          SOURCES   base URLs the host will need, one a line
#          PORTS     TCP ports of a node, separated by spaces
#          NETWORKS  of pods and Services, separated by spaces; SERVICES those of Services alone
#          MODULES   kernel modules that a node needs, separated by spaces
# Family:  foreign_packages   tells what of the package manager's matters: sources, packages that containerd's displace
#          package_programs   where there is one: the folder in which the package manager runs programs
#          install_extra_modules   where there is one: prints the command that installs the running kernel's extra modules
# Effect:  none

# foreign <kind> <what> [detail]
foreign() { say foreign "$1|${2//|/ }|${3:-}"; }

# unknown <check> <reason>: a probe failed or timed out. That is neither health nor a fault.
unknown() { foreign UNKNOWN "$1" "${2:0:300}"; }

foreign_things() {
  local device flag flags path file line lines name port rules swap
  if declare -F foreign_packages >/dev/null; then
    foreign_packages
    if [[ ! -e /etc/kubernetes/kubelet.conf ]]; then before_packages; fi
  fi
  if command -v ufw >/dev/null && [[ $(ufw status 2>/dev/null || true) == *'Status: active'* ]]; then foreign FIREWALL ufw; fi
  if [[ $'\n'${units:-} == *$'\n''firewalld '@(active|reloading)' '* ]]; then foreign FIREWALL firewalld; fi
  if command -v iptables >/dev/null; then
    rules=$(iptables -S INPUT 2>/dev/null || true)
    if [[ $rules != *REJECT* && $rules != *DROP* ]]; then rules=; fi
    for port in ${rules:+$PORTS}; do
      line=$(refused_by "$port" <<<"$rules")
      if [[ -n $line ]]; then foreign FILTER "$port" "$line"; fi
    done
  fi
  if grep -rqsiE '^ *DefaultEnvironment=.*_proxy=' /etc/systemd/system.conf{,.d}; then
    lines=$(systemctl show-environment)
    foreign PROXY "$(sed -nE 's/^(https?|all)_proxy=//Ip' <<<"$lines" | sed -E '1!d; s,//[^/]*@,//,')" \
      "$(sed -nE 's/^no_proxy=//Ip' <<<"$lines" | sed '1!d')"
  fi
  if command -v getenforce >/dev/null && [[ $(getenforce) == Enforcing ]]; then foreign SELINUX enforcing; fi
  if [[ -r /proc/swaps ]]; then
    {
      read -r _ || true
      while read -r device _; do
        swap=true
        foreign SWAP "$device" "$(swap_services | paste -sd ' ')"
      done
    } </proc/swaps
  fi
  if [[ -z ${swap:-} && ! -e /etc/kubernetes/kubelet.conf ]]; then
    line=$(swap_services | paste -sd ' ' || true)
    if [[ -n $line ]] || grep -qsE '^[^#].*\sswap\s' /etc/fstab; then foreign SWAP "the next boot" "$line"; fi
  fi

  for file in /etc/default/kubelet /etc/sysconfig/kubelet; do
    if [[ ! -r $file ]]; then continue; fi
    mapfile -t lines <"$file"
    for line in ${lines[@]+"${lines[@]}"}; do
      if [[ ! $line =~ ^\ *KUBELET_EXTRA_ARGS=[\"\']?([^\"\']*) ]]; then continue; fi
      read -ra flags <<<"${BASH_REMATCH[1]}"
      for flag in ${flags[@]+"${flags[@]}"}; do
        if [[ $flag == --* ]]; then foreign KUBELET_FLAG "$flag" "$file"; fi
      done
    done
  done

  if [[ -e /etc/kubernetes/kubelet.conf ]]; then
    kubelet_runs || case $? in
      1) foreign KUBELET "$(kubelet_why)" ;;
      *) unknown "the kubelet" "systemctl show kubelet failed" ;;
    esac
  fi

  if [[ ! -e /etc/kubernetes/kubelet.conf ]]; then
    for path in /etc/cni/net.d/*.{conf,conflist,json}; do
      if [[ -e $path ]]; then foreign CNI "$path"; fi
    done
    line=$(pod_interfaces)
    if [[ -n $line ]]; then foreign INTERFACES "${line//$'\n'/ }"; fi
    while read -r path; do foreign EARLIER_KUBELET "$path"; done < <(kubelet_files)
    while read -r path; do foreign OTHER_STATIC_POD "$path"; done < <(other_static_pods)
    while read -r line; do foreign NO_FORWARDING "$line"; done < <(forwarding_rules)
    drop_ins
    users_of_containerd
    addresses
    routes_into_networks
    lacking
    listeners
    image_disk
    without_programs
  else
    no_room
  fi
  own_name_servers
  other_jobs
  etcd_member
  containerd_settings
  static_pod_copies
  missing_keys
  if [[ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]] && command -v openssl >/dev/null; then
    while read -r path; do foreign OTHER_AUTHORITY "$path"; done < <(other_authorities)
  fi
  unwritable
  if command -v openssl >/dev/null; then
    line=$(kubelet_user)
    if [[ -n $line ]]; then foreign KUBELET_USER "$line"; fi
  fi
  own_node
  if [[ -e /etc/kubernetes/kubelet.conf ]]; then
    path=$(missing_plugin "${first:-}")
    if [[ -n $path ]]; then foreign NO_PLUGIN "$path" "${first:-flannel}"; fi
  fi
  pods_apart
  services
  token_key
  for path in /var/lib/etcd/*; do
    if [[ -e $path && $path != */@(member|lost+found) ]]; then foreign ETCD_FILE "$path"; fi
  done

  while IFS=: read -r path line; do
    name=${line%%[ =]*}
    if [[ $path != *kubeone* && " $SYSCTLS " == *" $name "* ]]; then foreign SETTING "$path" "$name=${line##*[ =]}"; fi
  done < <(grep -HE '^[a-z0-9._-]+ *= *[^ ]+$' /etc/sysctl.conf {/etc,/run,/usr/lib}/sysctl.d/*.conf 2>/dev/null || true)
}

# before_packages: what an installation from archives has left in the places that are looked at first. A containerd that runs
# is somebody's.
before_packages() {
  local path kind=HIDING bin=/usr/local/bin units_of=(/etc/systemd/system /usr/local/lib/systemd/system)
  for path in {/usr/local/sbin,$bin}/{kubelet,kubeadm,kubectl,crictl} "${units_of[@]/%//kubelet.service}" \
    "${units_of[@]/%//kubelet.service.d/10-kubeadm.conf}"; do
    if [[ -e $path && ! $path -ef /usr/bin/${path##*/} ]]; then foreign HIDING "$path"; fi
  done
  if [[ $'\n'${units:-} == *$'\n''containerd '@(active|reloading)' '* ]]; then kind=RUNTIME; fi
  for path in {/usr/local/sbin,$bin}/{containerd,containerd-shim-runc-v2,ctr} "${units_of[@]/%//containerd.service}"; do
    if [[ -e $path && ! $path -ef /usr/bin/${path##*/} ]]; then foreign "$kind" "$path"; fi
  done
}

# drop_ins: of units that a node runs, and the names of what they set; values may be passwords
drop_ins() {
  local path
  for path in /etc/systemd/system/{kubelet,containerd}.service.d/*.conf; do
    if [[ ! -f $path || $path == */@(*kubeone*|10-kubeadm.conf) ]]; then continue; fi
    foreign DROP_IN "$path" "$(sed -nE 's/^(Environment="?)?([A-Za-z_]+)=.*/\2/p' "$path" | sort -u | paste -sd ' ')"
  done
}

# users_of_containerd: Docker, and hosts.toml files that we did not write
users_of_containerd() {
  local path
  if command -v dockerd >/dev/null; then foreign SHARES_CONTAINERD Docker; fi
  while read -r path; do foreign REGISTRY_FILE "$path"; done < <(grep -sL '^# Written by kubeone' /etc/containerd/certs.d/*/hosts.toml || true)
}

# addresses: its own, and those that it cannot do without
addresses() {
  local address own
  if ! command -v ip >/dev/null; then return 0; fi
  # shellcheck disable=SC2153 # an input
  if own=$(ip -o address show to "$ADDRESS" 2>/dev/null) && [[ -z $own ]]; then
    foreign NOT_OWN_ADDRESS "$ADDRESS" "$(ip -o address show scope global | awk '{sub(/\/.*/, "", $4); print $4 " (" $2 ")"}')"
  fi
  while read -r address; do foreign NEIGHBOUR "$address" gateway; done < <(ip route show default | awk '$2 == "via" {print $3}')
  while read -r _ address _; do foreign NEIGHBOUR "$address" "name server"; done < <(
    grep -hs '^nameserver' /etc/resolv.conf /run/systemd/resolve/resolv.conf || true
  )
}

# routes_into_networks: what a pod network would take over. What an earlier one has left is replaced by it.
routes_into_networks() {
  local network family destination route device
  if ! command -v ip >/dev/null; then return 0; fi
  for network in ${NETWORKS:-}; do
    if [[ $network == *:* ]]; then family=-6; else family=-4; fi
    while read -r destination route; do
      device=${route##*dev }
      device=${device%% *}
      case $destination in blackhole | unreachable | prohibit) continue ;; esac
      case $device in cni* | flannel* | cali* | cilium* | lxc* | vxlan* | tunl* | kube-* | weave*) continue ;; esac
      foreign ROUTE "$destination" "$device"
    done < <(ip "$family" route show root "$network" 2>/dev/null || true)
  done
}

# own_name_servers: CoreDNS asks those of the host it runs on, from a pod. The file is the one that kubeadm gives the kubelet.
own_name_servers() {
  local file=/etc/resolv.conf line lines=() name address any=false
  if [[ $'\n'${units:-} == *$'\n''systemd-resolved '@(active|reloading)' '* ]]; then file=/run/systemd/resolve/resolv.conf; fi
  if [[ -r $file ]]; then mapfile -t lines <"$file"; fi
  for line in ${lines[@]+"${lines[@]}"}; do
    read -r name address _ <<<"$line"
    if [[ $name == nameserver && -n $address ]]; then any=true; fi
    if [[ $name == nameserver && ($address == 127.* || $address == ::1) ]]; then foreign NAME_SERVER "$address" "$file"; fi
  done
  if [[ $any == false ]]; then foreign NAME_SERVER "" "$file"; fi
}

# etcd_member: its alarms, and members that never started, as an attempt to join leaves them. One that only learns keeps every other
# from joining. A refused connection is not reported here: etcd is stopped or starting, and its pod shows that.
etcd_member() {
  local member response code=0
  if [[ ! -e /etc/kubernetes/manifests/etcd.yaml ]]; then return 0; fi
  response=$(ask_etcd '/health?serializable=true' 2>&1) || code=$?
  if [[ $response =~ ALARM\ ([A-Z]+) ]]; then foreign ETCD_ALARM "${BASH_REMATCH[1]}"; fi
  if ((code == 0)); then response=$(ask_etcd /v3/cluster/member/list -f -d '{}' 2>&1) || code=$?; fi
  if ((code != 0)); then
    if ((code != 7)); then unknown etcd "$(curl_reason "$response")"; fi
    return 0
  fi
  while read -r member; do
    if [[ $member != *'"name":'* && $member =~ (https?://[^\"]+) ]]; then foreign ETCD_GHOST "${BASH_REMATCH[1]}"; fi
  done < <(grep -oE '\{"ID":"[0-9]+"[^}]*\}' <<<"$response" || true)
}

# lacking: what nearly every host has, and this one has not
lacking() {
  local network module remedy='' line lines file=/etc/hosts off=/proc/sys/net/ipv6/conf/all/disable_ipv6 named=false
  for network in ${SERVICES:-}; do
    if command -v ip >/dev/null && ! ip route get "${network%/*}" >/dev/null 2>&1; then foreign UNROUTED "$network"; fi
  done
  if [[ " ${NETWORKS:-}" == *:* ]] && { [[ ! -e $off ]] || [[ $(<$off) == 1 ]]; }; then
    foreign NO_IPV6 net.ipv6.conf.all.disable_ipv6
  fi
  if [[ -r $file ]]; then mapfile -t lines <"$file"; fi
  for line in ${lines[@]+"${lines[@]}"}; do
    if [[ ${line%%#*} =~ [[:space:]]localhost([[:space:]]|$) ]]; then named=true; fi
  done
  if [[ $named == false ]]; then foreign NO_LOCALHOST "$file"; fi
  if [[ -d /lib/modules/$(uname -r) ]]; then
    remedy="install the package with the kernel's extra modules, or another kernel"
    if declare -F install_extra_modules >/dev/null; then remedy="install the kernel's extra modules: $(install_extra_modules)"; fi
  fi
  for module in $MODULES; do
    if [[ ! -d /sys/module/$module ]] && ! modprobe --dry-run --quiet "$module" 2>/dev/null; then
      foreign NO_MODULE "$module" "$remedy"
    fi
  done
}

# other_jobs: steps that work on the host just now; a run looks at hosts only while it has none there. One that only waits
# ends by itself when a newer run begins.
other_jobs() {
  local unit id
  for unit in /run/systemd/transient/kubeone-*.service; do
    id=${unit##*/kubeone-}
    id=/var/lib/kubeone/jobs/${id%.service}
    if [[ -e $unit && -s $id/name && ! -s $id/exit-code && ! -e $id/waits ]]; then
      foreign JOB "$(<"$id/name")" "$(date -u -d "@$(($(<"$id/started") / 1000))" +%H:%M:%SZ)"
    fi
  done
}

# listeners: who has the ports
listeners() {
  local port who
  while read -r port who; do
    if [[ " ${taken:-}" == *" $port "* ]]; then foreign LISTENER "$port" "$who"; fi
  done < <(ss -Hltnp 2>/dev/null | sed -nE 's/^[^ ]+ +[0-9]+ +[0-9]+ +[^ ]*:([0-9]+) .*users:\(\("([^"]+)",pid=([0-9]+).*/\1 \2 (pid \3)/p' | sort -u || true)
}

# image_disk: the one of images, where the kubelet would see too little for any pod: imagefs.available and imagefs.inodesFree of
# its evictionHard. A disk that makes inodes as it needs them tells none.
image_disk() {
  local folder=/var/lib/containerd what option least size free mount
  if [[ ! -e $folder ]]; then folder=/var; fi
  while read -r what option least; do
    if { read -r _ && read -r _ size _ free _ mount; } < <(df "$option" "$folder" 2>/dev/null) &&
      [[ $size == [1-9]* ]] && ((free * 100 / size < least)); then
      foreign FULL_DISK "$mount" "$((free * 100 / size))% of its $what"
    fi
  done <<<$'space -P 15\ninodes -Pi 5'
}

# no_room: where containers cannot start any more, nor write their logs. Of the disk of /var the kubelet tells by itself, of others nobody.
no_room() {
  local free mount
  while read -r _ _ _ free _ mount; do
    if [[ $free == [0-9]* ]] && ((free < 1024)); then foreign NO_ROOM "$mount" "$free KB"; fi
  done < <(df -Pk /run /tmp /etc /var/log /var/lib/{containerd,kubelet,etcd} 2>/dev/null | sort -u || true)
}

# without_programs: folders in which somebody runs programs, on a disk where none can
without_programs() {
  local folder mount options folders=(/opt)
  if declare -F package_programs >/dev/null; then folders+=("$(package_programs)"); fi
  for folder in "${folders[@]}"; do
    if [[ -d $folder ]] && read -r mount options < <(findmnt -nfo TARGET,OPTIONS -T "$folder" 2>/dev/null) &&
      [[ ,$options, == *,noexec,* ]]; then
      foreign NO_EXEC "$folder" "$mount"
    fi
  done
}

# containerd_settings: of containerd's own file, who wrote it, and what pods would miss: runtimes beside runc, another folder for
# images. That of its package only says that the kubelet cannot use it.
containerd_settings() {
  local file=/etc/containerd/config.toml line lines top=true theirs=
  if [[ ! -r $file ]]; then return 0; fi
  mapfile -t lines <"$file"
  if [[ ${lines[0]-} == '# Written by kubeone'* ]]; then theirs=false; fi
  for line in ${lines[@]+"${lines[@]}"}; do
    if [[ -z $theirs && ! $line =~ ^\ *(#.*)?$ && $line != 'disabled_plugins = ["cri"]' && $line != version* ]]; then
      theirs=true
      foreign CONTAINERD_FILE "$file"
    fi
    if [[ $line =~ ^\ *\[ ]]; then top=false; fi
    if [[ $line =~ ^\ *\[.*\.runtimes\.[\"\']?([A-Za-z0-9_-]+)[\"\']?\] && ${BASH_REMATCH[1]} != runc ]]; then
      foreign CONTAINERD "the runtime ${BASH_REMATCH[1]}" "$file"
    elif [[ $top == true && $line =~ ^root\ *=\ *[\"\']([^\"\']+) && ${BASH_REMATCH[1]} != /var/lib/containerd ]]; then
      foreign CONTAINERD "the folder ${BASH_REMATCH[1]}" "$file"
    fi
  done
}

# static_pod_copies: the kubelet reads every file in the folder whose name does not begin with a dot.
static_pod_copies() {
  local folder=/etc/kubernetes/manifests path name
  while IFS=: read -r path _ name; do
    if [[ $path != "$folder/${name# }.yaml" && -e $folder/${name# }.yaml ]]; then
      foreign STATIC_POD "$path" "$folder/${name# }.yaml"
    fi
  done < <(grep -Hsm 1 '^  name:' "$folder"/* || true)
}

# own_node: what the API says of this node, asked as its kubelet asks: where that fails, the node is not Ready. A Node that was deleted
# and registers once more gets another range of addresses, and the bridge keeps the old one: new pods get no network, and nobody
# reaches the others. With the same range the Node still lacks what flannel had noted on it.
own_node() {
  local server certificate=/var/lib/kubelet/pki/kubelet-client-current.pem is said range flannel=/run/flannel/subnet.env
  if [[ ! -s $certificate || -z ${node:-} ]]; then return 0; fi
  server=$(sed -nE '/^ *server: *(.*)$/ {s//\1/p; q}' /etc/kubernetes/kubelet.conf 2>/dev/null || true)
  if ! said=$(curl -sS --noproxy '*' --max-time 4 --cacert /etc/kubernetes/pki/ca.crt --cert "$certificate" "$server/api/v1/nodes/$node" 2>&1); then
    foreign NO_API "$server" "$(curl_reason "$said")"
    return 0
  fi
  is=$(bridge)
  if [[ ! $said =~ \"podCIDR\":\ *\"([0-9./]+)\" ]]; then return 0; fi
  range=${BASH_REMATCH[1]}
  if [[ -n $is && $is != "$(bridge_in "$range")" ]]; then foreign POD_RANGE "$is" "$range"; fi
  if [[ -s $flannel ]] && ! announced "$said"; then foreign NO_POD_ROUTES flannel; fi
}

# unwritable: disks that containers and kubelets write to and that take no writes, as after an error of theirs
unwritable() {
  local folder mount
  while read -r mount; do foreign READ_ONLY "$mount"; done < <(
    for folder in /etc /tmp /run /var/lib /var/log /var/lib/{containerd,kubelet,etcd}; do
      if [[ -d $folder && ! -w $folder ]]; then findmnt -nfo TARGET -T "$folder"; fi
    done | sort -u
  )
}

# pods_apart: what keeps pods of this node from those of others, and no status of a node or a pod shows: no routes, and a network
# that is not the cluster's. containerd took that from a file that was there when the pod was made; see the cache of libcni.
pods_apart() {
  local file=/etc/cni/net.d/${first:-} own said pod
  if [[ ! -e /etc/kubernetes/kubelet.conf || ${first:-} != 10-@(flannel|canal).conflist ]]; then return 0; fi
  routed || case $? in
    1) foreign NO_POD_ROUTES flannel ;;
    *) unknown "the routes to pods" "ip route show failed" ;;
  esac
  own=$(sed -nE '/^ *"name": *"([^"]+)".*/ {s//\1/p; q}' "$file")
  if [[ -z $own ]]; then return 0; fi
  for file in /var/lib/cni/results/*-eth0; do
    if [[ ! -e $file || $file == */@("$own"|cni-loopback)-* ]]; then continue; fi
    said=$(<"$file")
    if [[ $said =~ \"K8S_POD_NAMESPACE\",\"([^\"]+)\" ]] && pod=${BASH_REMATCH[1]} &&
      [[ $said =~ \"K8S_POD_NAME\",\"([^\"]+)\" ]] && pod+=/${BASH_REMATCH[1]} &&
      [[ $said =~ \"netns\":\"([^\"]+)\" && -e ${BASH_REMATCH[1]} && $said =~ \"networkName\":\"([^\"]+)\" ]]; then
      foreign POD_APART "$pod" "${BASH_REMATCH[1]}"
    fi
  done
}

# services: whether this node reaches the API and DNS at the addresses that pods use, kubeadm's choice: the first and the tenth of the
# Services. Any answer will do. DNS has its metrics beside it, which are many packets of the full size, from pods of other nodes,
# too; where the way to one of them is cut, some questions get no answer.
services() {
  local network=${SERVICES%% *} address said pods code=0
  address=$(service_address "$network" 1)
  if [[ ! -e /etc/kubernetes/kubelet.conf || -z $address ]]; then return 0; fi
  pods=$(bridge)
  pods=${pods%/*}
  said=$(ask_api "https://$address/livez" ${pods:+--interface "$pods"}) || code=$?
  if ((code != 0)); then
    if ((code != 7 && code != 28)); then
      unknown Services "https://$address: $said"
    elif service_rules_missing "$address"; then
      foreign NO_RULES "https://$address" "$said"
    elif [[ -n $pods ]] && ask_api "https://$address/livez" >/dev/null; then
      if ! said=$(ask_api "https://$address/livez" --interface "$pods"); then foreign PODS_REFUSED "https://$address" "$said"; fi
    elif no_process 'kube-proxy|cilium-agent'; then
      foreign NO_SERVICES "https://$address" "$said"
    else
      unknown Services "https://$address: $said"
    fi
    return 0
  fi
  address=$(service_address "$network" 10):9153
  # Each over a connection of its own, which kube-proxy leads to any of the pods.
  if unanswered "http://$address/metrics?n="{1,2,3} && unanswered "http://$address/metrics?n="{1,2,3,4,5,6}; then
    foreign PACKETS_LOST "$address"
  fi
}

# no_process <pattern>: succeeds only if pgrep worked and found no process of that name
no_process() {
  local code=0
  pgrep -x "$1" >/dev/null 2>&1 || code=$?
  ((code == 1))
}

# unanswered <url…>: of one of them nothing came, or not all of it; a refusal is an answer
unanswered() {
  local code=0 url to=()
  for url in "$@"; do to+=(-o /dev/null "$url"); done
  curl -s --noproxy '*' --max-time 3 --fail-early -H 'Connection: close' "${to[@]}" || code=$?
  ((code == 28))
}

# token_key: whether the API server still knows the key that the tokens of pods were signed with. A token names its key by the digest
# of its public half.
token_key() {
  local manifest=/etc/kubernetes/manifests/kube-apiserver.yaml file key known='' header
  if [[ ! -e $manifest ]] || ! command -v openssl >/dev/null; then return 0; fi
  while read -r file; do
    if [[ ! -e $file ]]; then return 0; fi # see missing_keys
    if ! key=$({ openssl pkey -pubin -in "$file" -outform DER || openssl pkey -pubout -in "$file" -outform DER; } 2>/dev/null |
      openssl dgst -sha256 -binary | base64 -w 0 | tr '/+' '_-' | tr -d =); then
      unknown "service account tokens" "openssl cannot read $file"
      return 0
    fi
    known+=" $key"
  done < <(sed -nE 's/^ *- --service-account-key-file=//p' "$manifest")
  for file in /var/lib/kubelet/pods/*/volumes/kubernetes.io~projected/*/token; do
    if [[ ! -s $file ]]; then continue; fi
    header=$(cut -d. -f1 "$file" | tr '_-' '/+')
    while ((${#header} % 4)); do header+='='; done
    if [[ $(base64 -d <<<"$header" 2>/dev/null || true) =~ \"kid\":\"([^\"]+)\" && $known != *" ${BASH_REMATCH[1]}"* ]]; then
      foreign TOKEN_KEY /etc/kubernetes/pki/sa.pub
      return 0
    fi
  done
}

# missing_keys: of the cluster's authorities, what a static pod names and is not here. Nobody can make it once more.
missing_keys() {
  local pod path
  while IFS=: read -r pod path; do
    pod=${pod##*/}
    if [[ ! -e $path ]]; then foreign MISSING_KEY "$path" "${pod%.yaml}"; fi
  done < <(
    grep -HsoE '/etc/kubernetes/pki/(etcd/)?(ca|front-proxy-ca|sa)\.(crt|key|pub)' /etc/kubernetes/manifests/*.yaml | sort -ut: -k2
  )
}

# refused_by <port>: of the rules read, as "iptables -S INPUT" writes them, the one that refuses a new connection of any other
# host to it. Nothing where one accepts it, and where it depends on more than the port: on a source, or on a chain of
# somebody's own.
refused_by() {
  awk -v port="$1" '
    function named(ports, list, n, i, range) {
      n = split(ports, list, ",")
      for (i = 1; i <= n; i++) {
        if (split(list[i], range, ":") == 1) range[2] = range[1]
        if (port + 0 >= range[1] + 0 && port + 0 <= range[2] + 0) return 1
      }
      return 0
    }
    $1 == "-P" {policy = $3; next}
    / -i lo / || (/state / && !/NEW/) || (/ -p / && !/ -p tcp /) {next}
    match($0, /--dports? [0-9:,]+/) {
      ports = substr($0, RSTART, RLENGTH)
      sub(/.* /, "", ports)
      if (!named(ports)) next
    }
    / -j (REJECT|DROP)/ && !/ -[sdi] / {print}
    {decided = 1; exit}
    END {if (!decided && policy == "DROP") print "-P INPUT DROP"}
  '
}

# swap_services: enabled services that make swap when the host starts. Their links are read: to list all its units takes
# systemd half a second of processor time.
swap_services() {
  find /etc/systemd/system/*.{wants,requires}/ -name '*.service' -printf '%f\n' 2>/dev/null |
    grep -E '(^|[-_])((mk|z)?swap|zram)' | grep -vE 'off|disable|no-swap' | sort -u
}
