#!/usr/bin/env bash
# Purpose: collects kernel settings and modules, programs, swap, SELinux, proxies, and the jobs of other runs.
# Inputs:  MODULES   kernel modules that a node needs, separated by spaces
#          SYSCTLS   names of the kernel settings that a node needs, separated by spaces
#          PROGRAMS  programs that scripts need, separated by spaces
#          CPU_FLAGS processor flags that components need on amd64, separated by spaces
# Family:  install_extra_modules   optional: prints the command that installs the running kernel's extra modules
# Effect:  none

for name in $PROGRAMS; do
  if ! PATH=$PATH:/usr/sbin:/sbin has "$name"; then fact missingPrograms "$name"; fi
done
# Other architectures have no such line.
flags=$(grep -sm1 '^flags' /proc/cpuinfo || true)
for name in ${flags:+$CPU_FLAGS}; do
  if [[ "$flags " != *" $name "* ]]; then fact missingCpuFlags "$name"; fi
done
if has NetworkManager; then fact networkManager; fi
if [[ -d /etc/needrestart ]]; then fact needrestart; fi

swap=false
while read -r device _; do
  if [[ $device == Filename ]]; then continue; fi
  swap=true
  fact swap "$device" "$(swap_services | paste -sd ' ')"
done < <(cat /proc/swaps 2>/dev/null || true)
if [[ $swap == false ]] && ! is_node; then
  services=$(swap_services | paste -sd ' ')
  if [[ -n $services ]] || grep -qsE '^[^#].*\sswap\s' /etc/fstab; then fact swap "the next boot" "$services"; fi
fi

directory=/lib/modules/$(uname -r)
remedy=
if [[ -d $directory ]]; then
  remedy="install the package with the kernel's extra modules, or another kernel"
  if declare -F install_extra_modules >/dev/null; then remedy="install the kernel's extra modules: $(install_extra_modules)"; fi
fi
for module in $MODULES; do
  if [[ -d /sys/module/$module ]] || grep -qs "/$module\.ko" "$directory/modules.builtin"; then
    say machine.module "$module"
  elif ! is_node && ! modprobe --dry-run --quiet "$module" 2>/dev/null; then
    fact missingModules "$module" "$remedy"
  fi
done

for name in $SYSCTLS; do
  path=/proc/sys/${name//.//}
  if [[ -r $path ]]; then
    IFS= read -r value <"$path" || true
    say "sysctl.$name" "${value//$'\t'/ }"
  fi
done
while IFS=: read -r path line; do
  name=${line%%[ =]*}
  if [[ ${path##*/} != *kubeone* && " $SYSCTLS " == *" $name "* ]]; then fact sysctls "$path" "$name=${line##*[ =]}"; fi
done < <(grep -HE '^[a-z0-9._-]+ *= *[^ ]+$' /etc/sysctl.conf /etc/sysctl.d/*.conf /run/sysctl.d/*.conf /usr/lib/sysctl.d/*.conf 2>/dev/null || true)

# With accept_ra=0, a network manager handles the advertisements. Our own setting stays while a router is down.
for path in /proc/sys/net/ipv6/conf/*/accept_ra; do
  name=${path%/*} && name=${name##*/}
  if [[ ! -r $path || $name =~ ^(all|default|lo|(cali|veth|lxc).*)$ || $(<"$path") == 0 ]]; then continue; fi
  if grep -qsF "net/ipv6/conf/$name/accept_ra" /etc/sysctl.d/zzz-kubeone.conf || [[ -n $(ip -6 route show default proto ra dev "$name" 2>/dev/null) ]]; then
    fact advertised "$name"
  fi
done
if has getenforce && [[ $(getenforce) == Enforcing ]]; then fact selinuxEnforcing; fi
if grep -rqsiE '^ *DefaultEnvironment=.*_proxy=' /etc/systemd/system.conf{,.d}; then
  variables=$(systemctl show-environment)
  fact proxy "$(sed -nE 's/^(https?|all)_proxy=//Ip' <<<"$variables" | sed -E '1!d; s,//[^/]*@,//,')" \
    "$(sed -nE 's/^no_proxy=//Ip' <<<"$variables" | sed '1!d')" \
    "$(sed -nE "s/^https_proxy=([$]')?([^']*)'?/\2/Ip" <<<"$variables" | sed -E '1!d; s,//[^/]*@,//,')"
fi
for unit in containerd kubelet; do
  id=$(proxy_id "$unit")
  if [[ ${id:-none} != none ]]; then fact services "$unit" "$id"; fi
done

# A run observes hosts only while it has no job on them. A job that only waits exits by itself when a newer run starts.
for unit in /run/systemd/transient/kubeone-*.service; do
  job=${unit##*/kubeone-}
  job=/var/lib/kubeone/jobs/${job%.service}
  if [[ -e $unit && -s $job/name && ! -s $job/exit-code && ! -e $job/waits ]]; then
    fact otherJobs "$(<"$job/name")" "$(date -u -d "@$(($(<"$job/started") / 1000))" +%H:%M:%SZ)"
  fi
done
