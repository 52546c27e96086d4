package dev.kubeone.steps.os;

import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.catalog.os.PackageManager;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Proxy;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    public static final String PROXY_ENV = "/etc/kubeone/proxy-env";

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

    private static final String HEADER = "# Written by kubeone; changes are undone.\n";

    private HostFiles() {}

    public static String modules() {
        return HEADER + String.join("\n", WANTED_MODULES) + "\n";
    }

    public static String sysctl() {
        return sysctl(WANTED_SYSCTL);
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
        if (manifest.clusterNetwork().hasIpv6()) {
            settings.put("net.ipv6.conf.all.forwarding", "1");
        }
        return sysctl(settings);
    }

    private static String sysctl(Map<String, String> settings) {
        var text = new StringBuilder(HEADER);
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

    /**
     * Returns the proxy variables as an environment file, or "" for none. If the host has a system-wide proxy, the file
     * lists the addresses that bypass it.
     */
    public static String proxyEnv(KubeOneCluster manifest, HostView host) {
        var proxy = manifest.proxy();
        var text = new StringBuilder(HEADER);
        if (noProxyAtAll(proxy)) {
            var own = OsCheck.OS.of(host).proxy();
            own.ifPresent(found -> put(text, "NO_PROXY", noProxy(manifest, found.noProxy())));
            return own.isEmpty() ? "" : text.toString();
        }
        put(text, "HTTP_PROXY", proxy.http());
        put(text, "HTTPS_PROXY", proxy.https());
        put(text, "NO_PROXY", noProxy(manifest));
        return text.toString();
    }

    /** Returns the manifest's noProxy entries and all cluster-internal addresses, which a proxy cannot reach. */
    public static String noProxy(KubeOneCluster manifest) {
        return noProxy(manifest, "");
    }

    private static String noProxy(KubeOneCluster manifest, String ofHost) {
        var network = manifest.clusterNetwork();
        var own = Stream.of(
                "localhost",
                "127.0.0.1",
                manifest.apiEndpoint().host(),
                network.podSubnet(),
                network.podSubnetIPv6(),
                network.serviceSubnet(),
                network.serviceSubnetIPv6(),
                ".svc",
                "." + network.serviceDomainName());
        var hosts = manifest.hosts().stream()
                .flatMap(host -> Stream.of(host.privateAddress(), host.publicAddress(), host.hostname()));
        return Stream.of(Stream.of((manifest.proxy().noProxy() + "," + ofHost).split(",")), own, hosts)
                .flatMap(names -> names)
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** Returns the package manager's proxy configuration, if there is a proxy and the OS family needs one. */
    public static Optional<String> packageProxy(KubeOneCluster manifest, OsFamily family) {
        var proxy = manifest.proxy();
        return family.packages()
                .flatMap(PackageManager::proxy)
                .map(file -> file.filledWhereGiven(Map.of("HTTP_PROXY", proxy.http(), "HTTPS_PROXY", proxy.https())))
                .filter(content -> !content.isEmpty());
    }

    private static boolean noProxyAtAll(Proxy proxy) {
        return proxy.http().isEmpty() && proxy.https().isEmpty();
    }

    private static void put(StringBuilder text, String name, String value) {
        if (!value.isEmpty()) {
            text.append(name).append('=').append(value).append('\n');
            text.append(name.toLowerCase(java.util.Locale.ROOT))
                    .append('=')
                    .append(value)
                    .append('\n');
        }
    }
}
