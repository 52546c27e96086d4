#!/usr/bin/env bash
# Purpose: check this host's kubelet, control plane components and certificates, without the Kubernetes API.
# Inputs:  CONTROL_PLANE   true if the manifest lists the host as a control plane
# Effect:  none; prints key=value lines. A "health." key has the value HEALTHY, UNHEALTHY <reason> or UNKNOWN <reason>.
kubernetes=/etc/kubernetes

# no_response <component> <exit code of curl> <its output>: only a refused connection is evidence of a fault
no_response() {
  if [[ $2 == 7 ]]; then
    echo "health.$1=UNHEALTHY connection refused"
  else
    echo "health.$1=UNKNOWN $(curl_reason "$3" | grep . || echo "curl exited with code $2")"
  fi
}

# has_manifest <component>: prints its version, or why it is not checked
has_manifest() {
  if [[ -e $kubernetes/manifests/$1.yaml ]]; then
    sed -nE "/^ +(- )?image: *\"?[^ \"@]*:v?([^:/\"@ ]+)(\"|@.*)?\$/ {s//version.$1=\2/p; q}" "$kubernetes/manifests/$1.yaml"
    return 0
  fi
  echo "health.$1=UNHEALTHY $kubernetes/manifests/$1.yaml is missing"
  return 1
}

# probe <component> <default port> <path>
probe() {
  local address response failed code=0 identity=$kubernetes/pki/apiserver-kubelet-client
  has_manifest "$1" || return 0
  address=$(flag_of "$1" bind-address 127.0.0.1)
  case $address in
    0.0.0.0 | ::) address=127.0.0.1 ;;
    *:*) address="[$address]" ;;
  esac
  local request=(curl -ksS --noproxy '*' --max-time 8 -w '\n%{http_code}' "https://$address:$(flag_of "$1" secure-port "$2")$3")
  response=$("${request[@]}" 2>&1) || code=$?
  # Anonymous authentication may be disabled.
  if [[ $code == 0 && ${response##*$'\n'} == 40[13] ]]; then
    response=$("${request[@]}" --cert "$identity.crt" --key "$identity.key" 2>&1) || code=$?
  fi
  case $code:${response##*$'\n'} in
    0:200) echo "health.$1=HEALTHY" ;;
    0:5??)
      failed=$(sed -nE 's/^\[-\]([^ ]+) .*/\1/p' <<<"$response" | sed -n 1,3p | paste -sd ,)
      echo "health.$1=UNHEALTHY $3 returned ${response##*$'\n'}${failed:+; failed checks: ${failed//,/, }}"
      ;;
    0:*) echo "health.$1=UNKNOWN $3 returned ${response##*$'\n'}" ;;
    *) no_response "$1" "$code" "$(grep -m 1 '^curl: ' <<<"$response" || true)" ;;
  esac
}

echo "hostname=$(uname -n)"
if [[ -n $(reboot_reasons) ]]; then echo "rebootRequired=true"; fi
if [[ -e $kubernetes/admin.conf ]]; then echo "adminConf=true"; fi
if [[ -e $kubernetes/kubelet.conf ]]; then
  echo "member=true"
  echo "version.kubelet=$(timeout 5 kubelet --version 2>/dev/null | sed 's/.* v//' || true)"
  echo "kubelet=$(timeout 5 systemctl is-active kubelet 2>/dev/null || true)"
  print_certificate_file kubelet-client /var/lib/kubelet/pki/kubelet-client-current.pem
fi
if [[ $CONTROL_PLANE != true ]]; then exit 0; fi

for name in ca apiserver apiserver-etcd-client apiserver-kubelet-client front-proxy-{ca,client} etcd/{ca,server,peer,healthcheck-client}; do
  print_certificate_file "${name/\//-}" "$kubernetes/pki/$name.crt"
done
for name in {admin,super-admin,controller-manager,scheduler}.conf; do
  print_embedded_certificates "$name" "$kubernetes/$name" client-certificate
done

# The first provider is the one that writes.
encryption=$(flag_of kube-apiserver encryption-provider-config '')
if [[ -z $encryption || $(sed -nE '/^ *#/d; s/.*\b(identity|aescbc|aesgcm|secretbox|kms)"? *:.*/\1/; T; p; q' "$encryption" 2>/dev/null) == identity ]]; then
  echo plaintext=true
fi

# Each probe prints its lines at once, so that they are not interleaved.
at_once() { printf '%s\n' "$("$@")"; }
at_once probe kube-apiserver 6443 /readyz &
at_once probe kube-controller-manager 10257 /healthz &
at_once probe kube-scheduler 10259 /healthz &
# A cluster that has not been adopted has no timer.
if [[ -s /var/lib/kubeone/cluster ]]; then echo "health.upkeep=$(upkeep_health)"; fi
etcd=$(
  has_manifest etcd || true # for the version of a member that does not respond
  report_etcd with-health
)
wait
printf '%s\n' "$etcd"
