#!/usr/bin/env bash
# Purpose: serve the built-in API endpoint on this host, or stop serving it.
# Inputs:  VIRTUAL_ADDRESS, VIRTUAL_PORT   empty to remove the endpoint
#          HAPROXY_CONFIG, KEEPALIVED_CONFIG, HAPROXY_SERVICE, KEEPALIVED_SERVICE   contents of the files
# Family:  install_packages <package…>
# Effect:  both units are running and enabled, and a host has the address. Pre-existing installations are not changed.

if [[ -z $VIRTUAL_ADDRESS ]]; then
  remove_endpoint
  exit 0
fi

interface=$(interface_for "$VIRTUAL_ADDRESS")
if [[ -z $interface ]]; then
  fail --decision "no interface is in a subnet that contains $VIRTUAL_ADDRESS" "fix apiEndpoint.virtualIP, then start a new run"
fi

install_due=$KUBEONE_STATE/balancer-packages
for package in haproxy keepalived; do
  if [[ ! -x /usr/sbin/$package ]]; then
    remember package "$package"
    echo "$package" >>"$install_due"
  fi
done
if [[ -e $install_due ]]; then
  declare -F install_packages >/dev/null ||
    fail --decision "haproxy and keepalived cannot be installed on this operating system" "install them on the host, then retry"
  mapfile -t packages < <(sort -u "$install_due")
  install_packages "${packages[@]}"
  # Debian starts the units of its packages.
  systemctl disable --quiet --now "${packages[@]}"
  rm "$install_due"
  changed "${packages[*]} installed"
fi

differs() { ! printf '%s' "$2" | cmp -s - "$1"; }
units=/etc/systemd/system
# The running unit removes the previous address when it stops. Other changes need only a reload, which keeps the address.
# shellcheck disable=SC2154 # of built-in.sh
if systemctl is-active --quiet "$keepalived_unit" && { differs "$units/$keepalived_unit.service" "$KEEPALIVED_SERVICE" ||
  differs "$endpoint_files/interface.conf" "interface $interface"$'\n'; }; then
  systemctl stop "$keepalived_unit"
fi
# shellcheck disable=SC2154 # of built-in.sh
if systemctl is-active --quiet "$haproxy_unit" && differs "$units/$haproxy_unit.service" "$HAPROXY_SERVICE"; then
  systemctl stop "$haproxy_unit"
fi

# SELinux does not let haproxy open a file in /tmp.
install -d -m 755 "$endpoint_files"
candidate=$endpoint_files/haproxy.cfg.candidate
trap 'rm -f "$candidate"' EXIT
printf '%s' "$HAPROXY_CONFIG" >"$candidate"
said=$(haproxy -c -f "$candidate" 2>&1) ||
  fail --decision "haproxy rejects its configuration: $(grep -m 1 ALERT <<<"$said")" "check that haproxy is version 2.2 or newer, then retry"
write_file "$endpoint_files/haproxy.cfg" 0644 "$HAPROXY_CONFIG" || true
write_file "$endpoint_files/interface.conf" 0644 "interface $interface"$'\n' || true
write_file "$endpoint_files/keepalived.conf" 0644 "$KEEPALIVED_CONFIG" || true
write_file "$units/$haproxy_unit.service" 0644 "$HAPROXY_SERVICE" || true
write_file "$units/$keepalived_unit.service" 0644 "$KEEPALIVED_SERVICE" || true
systemctl daemon-reload
if systemctl is-active --quiet "$haproxy_unit"; then systemctl reload "$haproxy_unit"; fi
if systemctl is-active --quiet "$keepalived_unit"; then systemctl kill --kill-who=main --signal=HUP "$keepalived_unit"; fi
unit_on "$haproxy_unit"
unit_on "$keepalived_unit"

# Any response proves that a host has the address. While the port changes, that host may still refuse the connection.
address_held() {
  local said
  # shellcheck disable=SC2016 # for the other shell
  said=$(timeout 1 bash -c 'exec 3<>"/dev/tcp/$1/$2"' _ "$VIRTUAL_ADDRESS" "$VIRTUAL_PORT" 2>&1) || [[ $said == *refused* ]]
}
wait_until 30 "a control plane to take $VIRTUAL_ADDRESS" address_held ||
  fail "$VIRTUAL_ADDRESS:$VIRTUAL_PORT does not respond" \
    "run journalctl -u $keepalived_unit -u $haproxy_unit on the control planes, and check their firewalls; then retry"
