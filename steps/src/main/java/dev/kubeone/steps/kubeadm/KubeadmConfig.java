package dev.kubeone.steps.kubeadm;

import static dev.kubeone.model.manifest.ApiEndpoint.API_SERVER_PORT;

import dev.kubeone.catalog.releases.KubernetesRelease;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.render.Yaml;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Renders the kubeadm configuration in the API version that the target release supports. */
public final class KubeadmConfig {
    /** Placeholder for the bootstrap token, which is only kept in memory on the host. */
    public static final String TOKEN = "@@JOIN_TOKEN@@";

    /** Placeholder for the base64-encoded cluster CA certificate, which is unknown until the cluster exists. */
    public static final String CA_DATA = "@@CA_DATA@@";

    /** The path to which the join script writes {@link #discovery()}. */
    private static final String DISCOVERY_FILE = "/run/kubeone-discovery.conf";

    /** The only version that kubeadm 1.30 reads. */
    private static final String OLD_API = "kubeadm.k8s.io/v1beta3";

    private static final String SOCKET = "unix:///run/containerd/containerd.sock";

    private final ClusterView view;
    private final KubeOneCluster manifest;
    private final String api;
    private final List<String> moreNames;

    public KubeadmConfig(ClusterView view) {
        this(view, List.of());
    }

    /** @param moreNames for the API server certificate, in addition to those in the manifest */
    public KubeadmConfig(ClusterView view, List<String> moreNames) {
        this.moreNames = List.copyOf(moreNames);
        this.view = view;
        this.manifest = view.manifest();
        this.api = KubernetesReleases.bundled().kubeadmApi(view.version());
    }

    /** For {@code kubeadm init} on this host: init, cluster, kubelet and kube-proxy. */
    public String init(HostView host) {
        return Yaml.documents(List.of(
                initConfiguration(host),
                cluster(manifest.versions().kubernetes()),
                KubeletDocument.of(manifest),
                kubeProxy()));
    }

    /**
     * Returns the configuration to upload before an upgrade. It matches {@link #init} but keeps the version running on
     * this host, so nothing is upgraded yet.
     */
    public String upgrade(HostView host) {
        var running = host.facts().components().version("kube-apiserver");
        return Yaml.documents(
                List.of(initConfiguration(host), cluster(running), KubeletDocument.of(manifest), kubeProxy()));
    }

    /** Returns the configuration with which the host's installed kubeadm signs certificates. */
    public String certificates(HostView host) {
        var installed = KubernetesReleases.bundled()
                .of(host.facts().software().kubeadm())
                .map(KubernetesRelease::kubeadmApi)
                .orElse(api);
        if (!installed.equals(OLD_API) && !api.equals(OLD_API)) {
            return upgrade(host);
        }
        // These fields are the same in both API versions.
        var init = new LinkedHashMap<>(initConfiguration(host));
        init.keySet().retainAll(Set.of("kind", "localAPIEndpoint"));
        init.put(
                "nodeRegistration",
                Yaml.fields()
                        .put("name", host.nodeName())
                        .put("criSocket", SOCKET)
                        .map());
        var cluster = new LinkedHashMap<>(cluster(host.facts().components().version("kube-apiserver")));
        cluster.keySet()
                .retainAll(Set.of("kind", "clusterName", "kubernetesVersion", "controlPlaneEndpoint", "networking"));
        cluster.put("apiServer", Map.of("certSANs", List.copyOf(names())));
        init.put("apiVersion", installed);
        cluster.put("apiVersion", installed);
        return Yaml.documents(List.of(init, cluster));
    }

    /** Returns the {@link KubeadmSettings} of the configuration that an upgrade writes. */
    public List<String> settings() {
        return KubeadmSettings.of(
                Yaml.documents(List.of(cluster(manifest.versions().kubernetes()))),
                Yaml.documents(List.of(KubeletDocument.withDns(manifest))));
    }

    /**
     * Returns the kubeconfig for kubeadm's file-based discovery, with placeholders for the CA and token. Token-based
     * discovery would have to wait after initialization for the controller manager to sign the token.
     */
    public String discovery() {
        var server = Yaml.fields()
                .put("server", "https://" + manifest.controlPlaneEndpoint())
                .put("certificate-authority-data", CA_DATA);
        return Yaml.documents(List.of(Yaml.fields()
                .put("apiVersion", "v1")
                .put("kind", "Config")
                .put(
                        "clusters",
                        List.of(Yaml.fields()
                                .put("name", "cluster")
                                .put("cluster", server)
                                .map()))
                .put(
                        "contexts",
                        List.of(Yaml.fields()
                                .put("name", "join")
                                .put(
                                        "context",
                                        Yaml.fields().put("cluster", "cluster").put("user", "join"))
                                .map()))
                .put(
                        "users",
                        List.of(Yaml.fields()
                                .put("name", "join")
                                .put("user", Yaml.fields().put("token", TOKEN))
                                .map()))
                .put("current-context", "join")
                .map()));
    }

    /** For {@code kubeadm join} of this host. */
    public String join(HostView host) {
        var document = Yaml.fields()
                .put("apiVersion", api)
                .put("kind", "JoinConfiguration")
                .put("discovery", Yaml.fields().put("file", Yaml.fields().put("kubeConfigPath", DISCOVERY_FILE)))
                .put("nodeRegistration", registration(host))
                .put("patches", patches(host));
        if (host.controlPlane()) {
            document.put("controlPlane", Yaml.fields().put("localAPIEndpoint", localEndpoint(host)));
        }
        return Yaml.documents(List.of(document.map()));
    }

    /** Returns the URL of the API server on a control plane host. */
    public static String localServer(HostConfig host) {
        return "https://" + ComponentArguments.inUrl(host.privateAddress()) + ":" + API_SERVER_PORT;
    }

    private Map<String, Object> initConfiguration(HostView host) {
        return Yaml.fields()
                .put("apiVersion", api)
                .put("kind", "InitConfiguration")
                // kubeadm always creates a token, valid for a day by default. It is unused because each join has a
                // separate token.
                .put("bootstrapTokens", List.of(Map.of("ttl", "1m0s")))
                .put("localAPIEndpoint", localEndpoint(host))
                .put("nodeRegistration", registration(host))
                .put("patches", patches(host))
                .put(
                        "skipPhases",
                        manifest.clusterNetwork().kubeProxy().skipInstallation()
                                ? List.of("addon/kube-proxy", "show-join-command")
                                : List.of("show-join-command"))
                .map();
    }

    private Map<String, String> patches(HostView host) {
        return PodPatches.files(view, host).isEmpty() ? Map.of() : Map.of("directory", PodPatches.DIRECTORY);
    }

    private static Map<String, Object> localEndpoint(HostView host) {
        return Yaml.fields()
                .put("advertiseAddress", host.config().privateAddress())
                .put("bindPort", API_SERVER_PORT)
                .map();
    }

    private Map<String, Object> registration(HostView host) {
        return Yaml.fields()
                .put("name", host.nodeName())
                .put("criSocket", SOCKET)
                .put("imagePullPolicy", "IfNotPresent")
                .keep("taints", taints(host.config().taints()))
                .put("kubeletExtraArgs", Yaml.arguments(kubeletArguments(host.config())))
                .map();
    }

    private static List<Map<String, Object>> taints(List<Taint> taints) {
        return taints.stream()
                .map(taint -> Yaml.fields()
                        .put("key", taint.key())
                        .put("value", taint.value())
                        .put("effect", taint.effect())
                        .map())
                .toList();
    }

    /** Returns the settings that are only available as flags. Per-host settings are in the drop-in directory. */
    private Map<String, String> kubeletArguments(HostConfig host) {
        var arguments = new TreeMap<String, String>();
        // The flag accepts only IP addresses. For a hostname, the kubelet detects its address.
        IpAddress.parse(host.privateAddress()).ifPresent(ip -> arguments.put("node-ip", nodeAddresses(host)));
        arguments.put("config-dir", KubeletSettings.DIRECTORY);
        if (manifest.cloudProvider().external()) {
            // The node registers with a taint that only a cloud controller manager removes.
            arguments.put("cloud-provider", "external");
        }
        return arguments;
    }

    private String nodeAddresses(HostConfig host) {
        boolean both =
                manifest.clusterNetwork().dualStack() && !host.ipv6Addresses().isEmpty();
        return host.privateAddress() + (both ? "," + host.ipv6Addresses().get(0) : "");
    }

    private Map<String, Object> cluster(String version) {
        var network = manifest.clusterNetwork();
        var arguments = new ComponentArguments(manifest);
        return Yaml.fields()
                .put("apiVersion", api)
                .put("kind", "ClusterConfiguration")
                .put("clusterName", manifest.name())
                .put("kubernetesVersion", "v" + version)
                .put("controlPlaneEndpoint", manifest.controlPlaneEndpoint())
                .put("imageRepository", manifest.registryConfiguration().overwriteRegistry())
                .put(
                        "certificateValidityPeriod",
                        manifest.certificateAuthority().certificateValidityPeriod())
                .put(
                        "caCertificateValidityPeriod",
                        manifest.certificateAuthority().caCertificateValidityPeriod())
                .put(
                        "networking",
                        Yaml.fields()
                                .put("podSubnet", network.podSubnets())
                                .put("serviceSubnet", joined(network.serviceSubnet(), network.serviceSubnetIPv6()))
                                .put("dnsDomain", network.serviceDomainName()))
                .put("featureGates", manifest.kubeadm().featureGates())
                .put("encryptionAlgorithm", manifest.kubeadm().encryptionAlgorithm())
                .put(
                        "apiServer",
                        arguments.put(Yaml.fields().put("certSANs", List.copyOf(names())), ComponentFlags.API_SERVER))
                .put("controllerManager", arguments.put(Yaml.fields(), ComponentFlags.CONTROLLER_MANAGER))
                .put("scheduler", arguments.put(Yaml.fields(), ComponentFlags.SCHEDULER))
                .put("etcd", etcd(arguments))
                .put("dns", dns(manifest.features().coreDNS().imageRepository()))
                .map();
    }

    private Map<String, Object> etcd(ComponentArguments arguments) {
        var tag = manifest.controlPlaneComponents()
                .etcd()
                .imageTag(manifest.versions().kubernetes());
        return Yaml.fields()
                .put("local", arguments.put(Yaml.fields().put("imageTag", tag.orElse("")), ComponentFlags.ETCD))
                .map();
    }

    private static Map<String, Object> dns(String repository) {
        return Yaml.fields().put("imageRepository", repository).map();
    }

    /** Joins the networks of both IP families, primary first. */
    private String joined(String ipv4, String ipv6) {
        return manifest.clusterNetwork().dualStack() ? ipv4 + "," + ipv6 : ipv4;
    }

    /** Returns the SANs of the API server certificate. The loopback names are for kubeone's tunnels. */
    public Set<String> names() {
        var names = new LinkedHashSet<String>();
        names.add(manifest.apiEndpoint().host());
        if (manifest.apiEndpoint().builtIn()) {
            names.add(manifest.apiEndpoint().virtualIP());
        }
        names.addAll(manifest.apiEndpoint().alternativeNames());
        names.addAll(moreNames);
        for (var host : manifest.controlPlane().hosts()) {
            names.add(host.publicAddress());
            names.add(host.privateAddress());
        }
        names.add("localhost");
        names.add("127.0.0.1");
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(java.util.stream.Collectors.toCollection(LinkedHashSet::new));
    }

    private Map<String, Object> kubeProxy() {
        return KubeProxyDocument.of(manifest);
    }
}
