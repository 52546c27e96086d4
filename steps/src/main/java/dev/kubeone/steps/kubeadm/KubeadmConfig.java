package dev.kubeone.steps.kubeadm;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.render.Yaml;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** kubeadm's configuration, in the version of its API that the wanted release reads. */
public final class KubeadmConfig {
    /** Stands for the bootstrap token, which only the host's memory ever holds. */
    public static final String TOKEN = "@@JOIN_TOKEN@@";

    /** Stands for the cluster CA's certificate in base64, known once there is a cluster. */
    public static final String CA_DATA = "@@CA_DATA@@";

    /** Where the joining script puts {@link #discovery()}. */
    private static final String DISCOVERY_FILE = "/run/kubeone-discovery.conf";

    private static final int API_SERVER_PORT = 6443;

    private final KubeOneCluster manifest;
    private final String api;

    public KubeadmConfig(ClusterView view) {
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
     * What the cluster's own configuration is brought up to before an upgrade: as {@link #init}, at the version that
     * still runs on this host, so that nothing moves yet.
     */
    public String upgrade(HostView host) {
        var running = host.facts().components().version("kube-apiserver");
        return Yaml.documents(
                List.of(initConfiguration(host), cluster(running), KubeletDocument.of(manifest), kubeProxy()));
    }

    /** What {@link KubeadmSettings} finds in the configuration that an upgrade writes. */
    public List<String> settings() {
        return KubeadmSettings.of(
                Yaml.documents(List.of(cluster(manifest.versions().kubernetes()))),
                Yaml.documents(List.of(KubeletDocument.withDns(manifest))));
    }

    /**
     * How a joining host finds the cluster, knows it for the right one and makes itself known: kubeadm's discovery by
     * file. By token it would first have to wait, after the initialisation, for the controller manager to sign the
     * token. CA and token stand as placeholders.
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
                .put("nodeRegistration", registration(host));
        if (host.controlPlane()) {
            document.put("controlPlane", Yaml.fields().put("localAPIEndpoint", localEndpoint(host)));
        }
        return Yaml.documents(List.of(document.map()));
    }

    /** URL of the API server that a control plane's own host runs. */
    public static String localServer(HostConfig host) {
        return "https://" + ComponentArguments.inUrl(host.privateAddress()) + ":" + API_SERVER_PORT;
    }

    private Map<String, Object> initConfiguration(HostView host) {
        return Yaml.fields()
                .put("apiVersion", api)
                .put("kind", "InitConfiguration")
                // kubeadm always makes one, for a day by default. Nobody uses it: each join has its own.
                .put("bootstrapTokens", List.of(Map.of("ttl", "1m0s")))
                .put("localAPIEndpoint", localEndpoint(host))
                .put("nodeRegistration", registration(host))
                .put(
                        "skipPhases",
                        manifest.clusterNetwork().kubeProxy().skipInstallation()
                                ? List.of("addon/kube-proxy", "show-join-command")
                                : List.of("show-join-command"))
                .map();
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
                .put("criSocket", "unix:///run/containerd/containerd.sock")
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

    /** What the kubelet can be told by flags only; settings of this host alone lie in the folder. */
    private Map<String, String> kubeletArguments(HostConfig host) {
        var arguments = new TreeMap<String, String>();
        // The kubelet takes addresses only; with a name it finds its address by itself.
        IpAddress.parse(host.privateAddress()).ifPresent(ip -> arguments.put("node-ip", nodeAddresses(host)));
        arguments.put("config-dir", KubeletSettings.FOLDER);
        if (manifest.cloudProvider().external()) {
            // The node registers with a taint that only a cloud controller manager takes away.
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
                                .put("podSubnet", podSubnets())
                                .put("serviceSubnet", joined(network.serviceSubnet(), network.serviceSubnetIPv6()))
                                .put("dnsDomain", network.serviceDomainName()))
                .put(
                        "apiServer",
                        Yaml.fields()
                                .put("certSANs", List.copyOf(names()))
                                .put("extraArgs", arguments.apiServer())
                                .put("extraVolumes", arguments.apiServerVolumes()))
                .put("controllerManager", Yaml.fields().put("extraArgs", arguments.controllerManager()))
                .put("scheduler", Yaml.fields().put("extraArgs", arguments.scheduler()))
                .put("etcd", etcd(arguments.etcd()))
                .put("dns", dns(manifest.features().coreDNS().imageRepository()))
                .map();
    }

    private static Map<String, Object> etcd(List<Map<String, String>> arguments) {
        return arguments.isEmpty()
                ? Map.of()
                : Yaml.fields()
                        .put("local", Yaml.fields().put("extraArgs", arguments))
                        .map();
    }

    private static Map<String, Object> dns(String repository) {
        return Yaml.fields().put("imageRepository", repository).map();
    }

    private String podSubnets() {
        return joined(
                manifest.clusterNetwork().podSubnet(), manifest.clusterNetwork().podSubnetIPv6());
    }

    /** Both families' networks, the preferred one first. */
    private String joined(String ipv4, String ipv6) {
        return manifest.clusterNetwork().dualStack() ? ipv4 + "," + ipv6 : ipv4;
    }

    /** Names the API server's certificate is good for; the loopback names are those of our own tunnels. */
    private Set<String> names() {
        var names = new LinkedHashSet<String>();
        names.add(manifest.apiEndpoint().host());
        names.addAll(manifest.apiEndpoint().alternativeNames());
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
        return KubeProxyDocument.of(manifest, podSubnets());
    }
}
