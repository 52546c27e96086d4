package dev.kubeone.steps.os;

import static dev.kubeone.steps.step.ManagedFiles.HEADER;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Small configuration files that are installed on every host. */
public final class HostFiles {
    public static final String MODULES = "/etc/modules-load.d/kubeone.conf";
    /** The name sorts after other files, because the last value wins at boot. */
    public static final String SYSCTL = "/etc/sysctl.d/zzz-kubeone.conf";

    public static final String JOURNALD = "/etc/systemd/journald.conf.d/kubeone.conf";
    /** The name sorts after other files, whose {@code unmanaged-devices=} would replace the list. */
    public static final String NETWORK_MANAGER = "/etc/NetworkManager/conf.d/zzz-kubeone.conf";

    public static final String NEEDRESTART = "/etc/needrestart/conf.d/kubeone.conf";

    /** The journal that jobs write on every host. A reset removes it last. */
    public static final String LEDGER = "/var/lib/kubeone/journal";

    public static final List<String> WANTED_MODULES = List.of("overlay", "br_netfilter", "nf_conntrack");

    /** Values from kubeadm's and the kubelet's requirements, and inotify limits that many pods need. */
    public static final Map<String, String> WANTED_SYSCTL = Map.copyOf(new TreeMap<>(Map.of(
            "fs.inotify.max_user_instances", "8192",
            "fs.inotify.max_user_watches", "1048576",
            "kernel.panic", "10",
            "kernel.panic_on_oops", "1",
            "net.bridge.bridge-nf-call-ip6tables", "1",
            "net.bridge.bridge-nf-call-iptables", "1",
            "net.ipv4.ip_forward", "1",
            "vm.overcommit_memory", "1")));

    /** The prefix of settings for which a larger value is also acceptable. */
    private static final String LIMITS = "fs.inotify.";

    private HostFiles() {}

    public static String modules() {
        return HEADER + String.join("\n", WANTED_MODULES) + "\n";
    }

    public static String sysctl() {
        return sysctl(new StringBuilder(HEADER), WANTED_SYSCTL);
    }

    /**
     * Returns the desired settings for this host. For limits, the larger of the default and the host's value is used.
     */
    public static Map<String, String> settings(HostView host) {
        var settings = new TreeMap<>(WANTED_SYSCTL);
        var seen = host.facts().machine().sysctl();
        settings.replaceAll((name, wanted) -> isLimit(name) ? larger(wanted, seen.get(name)) : wanted);
        return settings;
    }

    /** Whether a larger value is also acceptable. */
    public static boolean isLimit(String setting) {
        return setting.startsWith(LIMITS);
    }

    private static String larger(String wanted, @Nullable String seen) {
        return seen != null && seen.matches("[0-9]{1,18}") && Long.parseLong(seen) > Long.parseLong(wanted)
                ? seen
                : wanted;
    }

    /** Also enables IPv6 forwarding if the cluster uses IPv6. */
    public static String sysctl(KubeOneCluster manifest, HostView host) {
        var settings = new TreeMap<>(settings(host));
        var first = new StringBuilder(HEADER);
        if (manifest.clusterNetwork().hasIpv6()) {
            settings.put("net.ipv6.conf.all.forwarding", "1");
            // Forwarding removes the advertised routes of every interface that does not have this setting yet.
            OsCheck.OS
                    .of(host)
                    .advertised()
                    .forEach(name -> first.append("net/ipv6/conf/" + name + "/accept_ra = 2\n"));
        }
        return sysctl(first, settings);
    }

    private static String sysctl(StringBuilder text, Map<String, String> settings) {
        new TreeMap<>(settings)
                .forEach((name, value) ->
                        text.append(name).append(" = ").append(value).append('\n'));
        return text.toString();
    }

    /** Keeps NetworkManager from removing the routes of pod interfaces. Returns "" for a host without it. */
    public static String networkManager(HostView host) {
        var interfaces = Stream.of(
                "cali*",
                "vxlan*.calico",
                "wireguard.cali",
                "cni0",
                "flannel*",
                "cilium_*",
                "lxc_health",
                "kube-ipvs0",
                "nodelocaldns");
        return OsCheck.OS.of(host).networkManager()
                ? HEADER + "[keyfile]\nunmanaged-devices+="
                        + interfaces.map(name -> "interface-name:" + name).collect(Collectors.joining(",")) + "\n"
                : "";
    }

    /** Keeps automatic updates from restarting jobs and the endpoint. Returns "" for a host without needrestart. */
    public static String needrestart(HostView host) {
        return OsCheck.OS.of(host).needrestart()
                ? HEADER + "$nrconf{override_rc}{qr(^(kubeone-|api-endpoint-))} = 0;\n"
                : "";
    }

    public static String journald(KubeOneCluster manifest) {
        return HEADER + "[Journal]\nSystemMaxUse=" + manifest.journald().systemMaxUse() + "\n";
    }
}
