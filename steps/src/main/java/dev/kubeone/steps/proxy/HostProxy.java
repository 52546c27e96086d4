package dev.kubeone.steps.proxy;

import dev.kubeone.catalog.os.PackageManager;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.step.ManagedFiles;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The proxy variables of a host's processes. The proxy is the manifest's, or else the default of the host's services. */
public record HostProxy(KubeOneCluster manifest, HostView host) {
    public static final String PATH = "/etc/kubeone/proxy-env";

    /** The variable in which a process has the {@link #id}. kubeadm copies every variable whose name ends in _PROXY. */
    public static final String ID = "KUBEONE_PROXY_ID";

    /** The {@link #id} without a file. */
    public static final String NONE = "none";

    private static final String LOGIN = "PROXY_LOGIN";
    private static final int DIGITS = 12;

    /** Returns the environment file of jobs, containerd and the kubelet, or "" for none. */
    public String environmentFile() {
        if (id().equals(NONE)) {
            return "";
        }
        var proxy = manifest.proxy();
        return ManagedFiles.HEADER
                + lines("HTTP_PROXY", withLogin(proxy.http()))
                + lines("HTTPS_PROXY", withLogin(proxy.https()))
                + lines("NO_PROXY", joined(Stream.of(direct(), hosts(manifest))))
                + ID + "=" + id() + "\n";
    }

    /** Identifies the settings. It omits the secrets, and the hosts, so that a new host restarts nothing on the others. */
    public String id() {
        return manifest.proxy().configured() || ofSystem().isPresent()
                ? Sha256.hex(String.join(
                                " ",
                                withLogin(manifest.proxy().http()),
                                withLogin(manifest.proxy().https()),
                                direct()))
                        .substring(0, DIGITS)
                : NONE;
    }

    /** Returns the package manager's proxy configuration, if there is a proxy and the OS family needs one. */
    public Optional<String> packageConfiguration() {
        var proxy = manifest.proxy();
        return host.family()
                .packages()
                .flatMap(PackageManager::proxy)
                .map(file -> file.filledWhereGiven(
                        Map.of("HTTP_PROXY", withLogin(proxy.http()), "HTTPS_PROXY", withLogin(proxy.https()))))
                .filter(content -> !content.isEmpty());
    }

    /**
     * Returns the variables of the API server, the only component that calls services outside the cluster. They have no login,
     * because a mirror pod shows them. Go matches a network only against a literal address, so names still use the proxy, and
     * no node does, whenever it joins.
     */
    public Map<String, String> ofApiServer() {
        var variables = new TreeMap<>(Map.of(
                "HTTP_PROXY", manifest.proxy().http(),
                "HTTPS_PROXY",
                        ofSystem()
                                .map(SystemProxy::https)
                                .orElse(manifest.proxy().https())));
        variables.values().removeIf(String::isEmpty);
        if (!variables.isEmpty()) {
            variables.put("NO_PROXY", direct() + ",0.0.0.0/0,::/0");
        }
        return variables;
    }

    /** Returns the manifest's noProxy entries and all cluster-internal addresses, which a proxy cannot reach. */
    public static String noProxy(KubeOneCluster manifest) {
        return joined(Stream.of(manifest.proxy().noProxy(), networks(manifest), hosts(manifest)));
    }

    /** Returns the value of the files' placeholder, if the references are not empty. */
    public static Map<String, Secret> login(String username, String password, Secrets secrets) {
        return password.isEmpty()
                ? Map.of()
                : Map.of(
                        LOGIN,
                        new Secret(Stream.of(username, password)
                                .map(reference -> URLEncoder.encode(
                                                secrets.resolve(reference).reveal(), StandardCharsets.UTF_8)
                                        .replace("+", "%20"))
                                .collect(Collectors.joining(":"))));
    }

    private Optional<SystemProxy> ofSystem() {
        return SystemProxy.of(host).filter(any -> !manifest.proxy().configured());
    }

    private String withLogin(String url) {
        return manifest.proxy().password().isEmpty() ? url : url.replace("://", "://@@" + LOGIN + "@@@");
    }

    private String direct() {
        return joined(Stream.of(
                manifest.proxy().noProxy(), ofSystem().map(SystemProxy::noProxy).orElse(""), networks(manifest)));
    }

    private static String networks(KubeOneCluster manifest) {
        var network = manifest.clusterNetwork();
        return String.join(
                ",",
                "localhost",
                "127.0.0.1",
                manifest.apiEndpoint().host(),
                network.podSubnet(),
                network.podSubnetIPv6(),
                network.serviceSubnet(),
                network.serviceSubnetIPv6(),
                ".svc",
                "." + network.serviceDomainName());
    }

    private static String hosts(KubeOneCluster manifest) {
        return joined(manifest.hosts().stream()
                .flatMap(host -> Stream.of(host.privateAddress(), host.publicAddress(), host.hostname())));
    }

    private static String joined(Stream<String> lists) {
        return lists.flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(","));
    }

    private static String lines(String name, String value) {
        return value.isEmpty() ? "" : name + "=" + value + "\n" + name.toLowerCase(Locale.ROOT) + "=" + value + "\n";
    }
}
