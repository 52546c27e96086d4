package dev.kubeone.simulation;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.Containerd;
import dev.kubeone.model.manifest.ContainerdRegistry;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostConfigBuilder;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeProxy;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.manifest.Proxy;
import dev.kubeone.model.manifest.RegistryConfiguration;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.manifest.SystemPackages;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/** The cluster that tests install on simulated hosts: three control plane nodes, a worker and a pod network. */
public final class ExampleCluster {
    private static final Taint CONTROL_PLANE = new Taint("node-role.kubernetes.io/control-plane", "", "NoSchedule");
    private static final String POD_NETWORK = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: pod-network, namespace: kube-system}
            spec:
              template:
                spec:
                  containers:
                  - {name: agent, image: registry.example.com/pod-network:v1}
                  volumes:
                  - {name: conf, hostPath: {path: /etc/cni/net.d}}
            """;

    private ExampleCluster() {}

    public static KubeOneCluster named(String name) {
        return named(name, Map.of(), "");
    }

    /** Returns a cluster with three control plane nodes and the given version and number of workers. */
    public static KubeOneCluster named(String name, String version, int workers) {
        var one = named(name);
        var hosts = IntStream.rangeClosed(1, workers)
                .mapToObj(n -> host(3 + n, List.of(), Map.of("tier", "web"), ""))
                .toList();
        return one.toBuilder()
                .staticWorkers(new StaticWorkers(hosts))
                .versions(new Versions(version))
                .build();
    }

    /** Returns a cluster whose hosts and endpoint use one of 256 separate networks, for tests with many clusters. */
    public static KubeOneCluster apart(String name, int network) {
        var one = named(name);
        var prefix = "198.19." + network + ".";
        return one.toBuilder()
                .controlPlane(ControlPlane.of(moved(one.controlPlane().hosts(), prefix)))
                .staticWorkers(new StaticWorkers(moved(one.staticWorkers().hosts(), prefix)))
                .apiEndpoint(new ApiEndpoint(prefix + 1, 6443, List.of(), "", null, null))
                .build();
    }

    /** Returns the manifest with other machines in place of these hosts. "cp-1" becomes "new-cp-1". */
    public static KubeOneCluster replacing(KubeOneCluster manifest, Predicate<String> which) {
        UnaryOperator<List<HostConfig>> replaced = hosts -> hosts.stream()
                .map(host -> which.test(host.hostname())
                        ? moved(List.of(host), "198.51.100.").get(0).toBuilder()
                                .hostname("new-" + host.hostname())
                                .build()
                        : host)
                .toList();
        return manifest.withHosts(
                ControlPlane.of(replaced.apply(manifest.controlPlane().hosts())),
                new StaticWorkers(replaced.apply(manifest.staticWorkers().hosts())));
    }

    private static List<HostConfig> moved(List<HostConfig> hosts, String prefix) {
        return hosts.stream()
                .map(host -> {
                    var address = prefix + host.publicAddress().replaceAll(".*\\.", "");
                    return host.toBuilder()
                            .publicAddress(address)
                            .privateAddress(address)
                            .build();
                })
                .toList();
    }

    /** @param passphrase reference to the passphrase of the hosts' key */
    public static KubeOneCluster named(String name, Map<String, ContainerdRegistry> registries, String passphrase) {
        return Defaults.of(KubeOneCluster.class).toBuilder()
                .apiVersion("kubeone.k8c.io/v1beta2")
                .kind("KubeOneCluster")
                .name(name)
                .controlPlane(ControlPlane.of(List.of(
                        host(1, List.of(CONTROL_PLANE), Map.of(), passphrase),
                        host(2, List.of(CONTROL_PLANE), Map.of(), passphrase),
                        host(3, List.of(CONTROL_PLANE), Map.of(), passphrase))))
                .staticWorkers(new StaticWorkers(List.of(host(4, List.of(), Map.of("tier", "web"), passphrase))))
                .apiEndpoint(new ApiEndpoint("192.0.2.10", 6443, List.of(), "", null, null))
                .cloudProvider(CloudProviderBuilder.builder()
                        .cloudConfig("")
                        .csiConfig("")
                        .secretProviderClassName("")
                        .none(new CloudProvider.None())
                        .build())
                .versions(new Versions("1.34.4"))
                .containerRuntime(
                        new ContainerRuntime(new Containerd(registries, false, "registry.k8s.io/pause:3.10.1")))
                .clusterNetwork(Defaults.of(ClusterNetwork.class).toBuilder()
                        .podSubnet("10.244.0.0/16")
                        .serviceSubnet("10.96.0.0/12")
                        .serviceDomainName("cluster.local")
                        .nodePortRange("30000-32767")
                        .cni(Cni.ofExternal())
                        .kubeProxy(new KubeProxy(false, null, null, null, Map.of()))
                        .build())
                .proxy(Proxy.NONE)
                .addons(new Addons(true, Map.of(), "addons", List.of(), List.of()))
                .systemPackages(new SystemPackages(true))
                .registryConfiguration(new RegistryConfiguration("", false))
                .features(Defaults.of(Features.class).toBuilder()
                        .metricsServer(new Features.MetricsServer(true))
                        .build())
                .packageSources(new PackageSources(
                        new PackageSources.Kubernetes(
                                PackageSources.Method.auto,
                                "https://pkgs.k8s.io/core:/stable:",
                                "https://dl.k8s.io/release"),
                        new PackageSources.ContainerdPackages("https://download.docker.com/linux", ""),
                        new PackageSources.CniPlugins(
                                "https://github.com/containernetworking/plugins/releases/download"),
                        null))
                .build();
    }

    /** Returns the addons directory with a pod network, packed as a client packs it. */
    public static FileBundle addons() {
        return addons("");
    }

    /** Returns the addons directory with additional objects after the pod network. */
    public static FileBundle addons(String more) {
        try (var bytes = new ByteArrayOutputStream()) {
            try (var gzip = new GZIPOutputStream(bytes)) {
                gzip.write(tar("pod-network.yaml", (POD_NETWORK + more).getBytes(StandardCharsets.UTF_8)));
            }
            return FileBundle.ofAddons(
                    Sha256.hex(bytes.toByteArray()), Base64.getEncoder().encodeToString(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HostConfig host(int n, List<Taint> taints, Map<String, String> labels, String passphrase) {
        var address = address(n);
        return HostConfigBuilder.builder()
                .ipv6Addresses(List.of())
                .annotations(Map.of())
                .kubelet(Defaults.of(KubeletConfig.class))
                .sudoPassword("")
                .publicAddress(address)
                .privateAddress(address)
                .sshPort(22)
                .sshUsername("root")
                .sshPrivateKeyFile("/keys/id")
                .sshPrivateKeyPassphrase(passphrase)
                .sshCertFile("")
                .sshHostPublicKey("")
                .sshAgentSocket("")
                .bastion("")
                .bastionPort(22)
                .bastionUser("")
                .bastionHostPublicKey("")
                .bastionPrivateKeyFile("")
                .hostname(n < 4 ? "cp-" + n : "w-" + (n - 3))
                .taints(taints)
                .labels(labels)
                .operatingSystem("")
                .build();
    }

    /** Uses the ranges reserved for documentation and benchmarks, which allow up to 65,000 hosts. */
    private static String address(int n) {
        return n < 240 ? "192.0.2." + (10 + n) : "198.18." + n / 250 + "." + (1 + n % 250);
    }

    private static byte[] tar(String name, byte[] content) {
        var blocks = 1 + (content.length + 511) / 512 + 2;
        var tar = new byte[blocks * 512];
        put(tar, 0, name);
        put(tar, 124, String.format("%011o", content.length));
        tar[156] = '0';
        System.arraycopy(content, 0, tar, 512, content.length);
        return tar;
    }

    private static void put(byte[] tar, int at, String text) {
        var bytes = text.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(bytes, 0, tar, at, bytes.length);
    }
}
