#!/usr/bin/env bash
# Purpose: collects how another tool configured this node. After an adoption, only the inherited settings that remain.
# Inputs:  KUBERNETES_SOURCES, CONTAINERD_SOURCES, FAMILY_FILES   the files of KubeOne in all OS families, separated by spaces
# Effect:  none

if ! is_node; then exit 0; fi
state=/var/lib/kubeone
manifests=/etc/kubernetes/manifests
kubelet=/var/lib/kubelet
if [[ -s $state/cluster && ! -e $state/inherited ]]; then exit 0; fi

# inherited <entry>: whether the other tool left it. Without the list, that is true of everything.
inherited() { [[ ! -e $state/inherited ]] || grep -qxF -- "$1" "$state/inherited"; }

flags_of() { sed -nE "s/^ +- ['\"]?--([^'\"]*)['\"]?\$/\1/p" "$manifests/$1.yaml"; }

# The flags that kubeadm generates without any extraArgs, and explicit defaults of the components.
usual='^[a-z-]+=/etc/kubernetes/(pki/(etcd/)?(ca|sa|server|peer|apiserver[a-z-]*|front-proxy-[a-z]+)\.(crt|key|pub)|(scheduler|controller-manager)\.conf)$'
usual+='|^(advertise-address|etcd-servers|secure-port|service-cluster-ip-range|cluster-cidr|cluster-name|name)='
usual+='|^(initial-advertise-peer-urls|initial-cluster|initial-cluster-state|advertise-client-urls|listen-(client|peer)-urls)='
usual+='|^(allow-privileged|enable-bootstrap-token-auth|allocate-node-cidrs|leader-elect|use-service-account-credentials)=true$'
usual+='|^((peer-)?client-cert-auth|(experimental-)?initial-corrupt-check|feature-gates=InitialCorruptCheck)=true$'
usual+='|^(authorization-mode=Node,RBAC|enable-admission-plugins=NodeRestriction|bind-address=127\.0\.0\.1|endpoint-reconciler-type=lease)$'
usual+='|^(kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname|controllers=\*,bootstrapsigner,tokencleaner)$'
usual+='|^requestheader-(allowed-names=front-proxy-client|(extra-headers-prefix|group-headers|username-headers|uid-headers)=X-Remote-[A-Za-z-]+)$'
usual+='|^service-account-issuer=https://kubernetes\.default\.svc\.|^(data-dir=/var/lib/etcd|snapshot-count=10000)$'
usual+='|^(node-cidr-mask-size-ipv4=24|pod-max-pids=-1)$'
usual+='|^(listen-metrics-urls=http://127\.0\.0\.1:2381|(experimental-)?watch-progress-notify-interval=5s)$'

# kubeadm's mounts, and those that KubeOne adds for features of the manifest.
mounted='^/(etc/(ssl/certs|pki(/[a-z/-]+)?|ca-certificates)|usr/(local/)?share/ca-certificates|var/lib/etcd|var/log/kubernetes)$'
mounted+='|^/etc/kubernetes/(pki(/etcd)?|(scheduler|controller-manager)\.conf|audit|admission|encryption-providers)/?$|/(kubelet-plugins/volume/exec|volumeplugins)/?$'

for component in kube-apiserver kube-controller-manager kube-scheduler etcd; do
  if [[ ! -e $manifests/$component.yaml ]]; then continue; fi
  while read -r flag; do
    if [[ ! $flag =~ $usual ]] && inherited "flag $component ${flag%%=*}"; then
      fact flags "$component" "${flag%%=*}" "${flag#*=}"
    fi
  done < <(flags_of "$component")
  while read -r path; do
    if [[ ! $path =~ $mounted ]] && inherited "mount $component $path"; then fact mounts "$component" "$path"; fi
  done < <(sed -nE 's/^ +(- )?mountPath: *"?([^" ]+).*/\2/p' "$manifests/$component.yaml")
done

# ConfigureKubelet.sh replaces these flags with the settings of the manifest.
while read -r flag; do
  if [[ ! $flag =~ $usual ]] && inherited "flag kubelet ${flag%%=*}"; then fact flags kubelet "${flag%%=*}" "${flag#*=}"; fi
done < <(grep -soE -- '--(system-reserved|kube-reserved|eviction-hard|max-pods|pod-max-pids|image-gc-(high|low)-threshold|minimum-image-ttl-duration)=[^ "]*' \
  "$kubelet/kubeadm-flags.env" | cut -c 3- || true)

if ! grep -qs '^serverTLSBootstrap: true' "$kubelet/config.yaml" /etc/kubernetes/kubelet.conf.d/*.conf; then fact selfSignedKubelet; fi

# KubeOne writes this file on every host, with or without a proxy.
if [[ -e $state/inherited || -e /etc/kubeone/proxy-env ]]; then
  sources=$KUBERNETES_SOURCES
  if ! has dockerd; then sources+=" $CONTAINERD_SOURCES"; fi
  for path in $sources; do
    if [[ -f $path ]] && inherited "source $path"; then fact sources "$path"; fi
  done
  for path in /etc/systemd/system/{containerd,kubelet}.service.d/http-proxy.conf $FAMILY_FILES \
    /etc/sysctl.d/k8s.conf /etc/modules-load.d/containerd.conf /etc/systemd/journald.conf.d/max_disk_use.conf \
    /etc/kubernetes/encryption-providers/{custom-,}encryption-providers.yaml /etc/kubernetes/{cloud-config,audit/policy.yaml} \
    /etc/kubernetes/admission/{admission-config,podnodeselector,eventratelimit}.yaml; do
    if [[ -f $path ]] && inherited "file $path"; then fact files "$path"; fi
  done
fi
if [[ -s $state/cluster ]]; then exit 0; fi

# ---- What must match the manifest before an adoption
if [[ -e /etc/kubeone/proxy-env ]]; then fact kubeOne; fi
socket=$(grep -hsoE 'unix://[^" ]+' "$kubelet"/{kubeadm-flags.env,instance-config.yaml,config.yaml} | sed -n 1p || true)
if [[ -n $socket && ! $socket =~ ^unix://(/var)?/run/containerd/containerd\.sock$ ]]; then fact otherRuntime "$socket"; fi
if grep -qsE '^ *SystemdCgroup *= *false' /etc/containerd/config.toml || grep -qs '^cgroupDriver: cgroupfs' "$kubelet/config.yaml"; then
  fact cgroupfs
fi
domain=$(sed -n 's/^clusterDomain: *//p' "$kubelet/config.yaml" 2>/dev/null || true)
if [[ -n $domain ]]; then fact domain "$domain"; fi
if [[ -e $manifests/kube-apiserver.yaml ]]; then
  flags=$(flags_of kube-apiserver)
  fact apiServer "$(sed -n 's/^advertise-address=//p' <<<"$flags")" "$(sed -n 's/^secure-port=//p' <<<"$flags")" \
    "$(sed -nE 's|^ +(- )?image: *"?([^ "]+)/kube-apiserver[:@].*|\2|p' "$manifests/kube-apiserver.yaml")"
fi
