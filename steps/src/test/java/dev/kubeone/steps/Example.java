package dev.kubeone.steps;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.HostFacts.Machine;
import dev.kubeone.model.facts.HostFacts.Os;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.facts.HostFactsBuilder;
import dev.kubeone.model.facts.RecordFacts;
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
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.os.HostFiles;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** An example cluster of three control plane hosts and one worker on bare Debian, with helpers to vary it. */
public final class Example {
    /** Renders components the same way as the worker process. */
    public static final Components COMPONENTS = new Components(new HelmTemplates());

    public static final Os DEBIAN = new Os("debian", "12", "bookworm", "Debian GNU/Linux 12 (bookworm)");
    public static final Os ROCKY = new Os("rocky", "9.6", "", "Rocky Linux 9.6 (Blue Onyx)");
    public static final Os FLATCAR = new Os("flatcar", "4230.2.0", "", "Flatcar Container Linux");

    private Example() {}

    public static KubeOneCluster manifest() {
        return Defaults.of(KubeOneCluster.class).toBuilder()
                .apiVersion("kubeone.k8c.io/v1beta2")
                .kind("KubeOneCluster")
                .name("demo")
                .controlPlane(ControlPlane.of(List.of(
                        controlPlane("cp-1", "192.0.2.11"),
                        controlPlane("cp-2", "192.0.2.12"),
                        controlPlane("cp-3", "192.0.2.13"))))
                .staticWorkers(new StaticWorkers(List.of(worker("w-1", "192.0.2.14"))))
                .apiEndpoint(new ApiEndpoint("192.0.2.10", 6443, List.of("Demo.Example.com"), "", null, null))
                .cloudProvider(CloudProviderBuilder.builder()
                        .cloudConfig("")
                        .csiConfig("")
                        .secretProviderClassName("")
                        .none(new CloudProvider.None())
                        .build())
                .versions(new Versions("1.34.4"))
                .containerRuntime(new ContainerRuntime(new Containerd(Map.of(), false, "registry.k8s.io/pause:3.10.1")))
                .clusterNetwork(Defaults.of(ClusterNetwork.class).toBuilder()
                        .podSubnet("10.244.0.0/16")
                        .serviceSubnet("10.96.0.0/12")
                        .serviceDomainName("cluster.local")
                        .nodePortRange("30000-32767")
                        .cni(Cni.ofExternal())
                        .kubeProxy(new KubeProxy(false, null, null, null, Map.of()))
                        .build())
                .proxy(Proxy.NONE)
                .addons(new Addons(true, Map.of(), "", List.of(), List.of()))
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

    /** Returns the example manifest with mirrors, an authenticated registry and a proxy. */
    public static KubeOneCluster behindMirrors() {
        var m = manifest();
        var registries = Map.of(
                "*",
                new ContainerdRegistry(
                        List.of("mirror.example.com:5000"), false, new ContainerdRegistry.TlsConfig(true), null),
                "registry.example.com",
                new ContainerdRegistry(
                        List.of(),
                        false,
                        new ContainerdRegistry.TlsConfig(false),
                        new ContainerdRegistry.Auth("env:REG_USER", "env:REG_PASSWORD", "", "")));
        return m.toBuilder()
                .containerRuntime(
                        new ContainerRuntime(new Containerd(registries, true, "registry.k8s.io/pause:3.10.1")))
                .proxy(new Proxy(
                        "http://proxy.example.com:3128", "http://proxy.example.com:3128", "10.0.0.0/8", "", ""))
                .registryConfiguration(new RegistryConfiguration("images.example.com:5000", true))
                .build();
    }

    public static HostConfig controlPlane(String name, String address) {
        return host(
                name, address, List.of(new Taint("node-role.kubernetes.io/control-plane", "", "NoSchedule")), Map.of());
    }

    public static HostConfig worker(String name, String address) {
        return host(name, address, List.of(), Map.of("tier", "web"));
    }

    private static HostConfig host(String name, String address, List<Taint> taints, Map<String, String> labels) {
        var kubelet = KubeletConfig.DEFAULTS.toBuilder()
                .systemReserved(Map.of("cpu", "100m"))
                .maxPods(150)
                .build();
        return HostConfigBuilder.builder()
                .ipv6Addresses(List.of())
                .annotations(Map.of())
                .sudoPassword("")
                .publicAddress(address)
                .privateAddress(address)
                .sshPort(22)
                .sshUsername("op")
                .sshPrivateKeyFile("/keys/id")
                .sshPrivateKeyPassphrase("")
                .sshCertFile("")
                .sshHostPublicKey("")
                .sshAgentSocket("")
                .bastion("")
                .bastionPort(22)
                .bastionUser("")
                .bastionHostPublicKey("")
                .bastionPrivateKeyFile("")
                .hostname(name)
                .taints(taints)
                .labels(labels)
                .kubelet(kubelet)
                .operatingSystem("")
                .build();
    }

    public static HostFacts bare(HostConfig host, Os os) {
        var machine = Machine.UNKNOWN.toBuilder()
                .architecture("amd64")
                .cpus(2)
                .memoryMb(4000)
                .freeDiskMb(50_000)
                .hostname(host.displayName())
                .machineId("id-of-" + host.displayName())
                .bootId("boot")
                .kernel("6.1.0")
                .cgroupVersion(2)
                .root(true)
                .modules(List.of("overlay"))
                .sysctl(Map.of("net.ipv4.ip_forward", "0"))
                .build();
        return HostFactsBuilder.builder()
                .components(ComponentFacts.NONE)
                .record(RecordFacts.NONE)
                .checks(List.of())
                .host(host.displayName())
                .os(os)
                .machine(machine)
                .software(Software.NONE)
                .cluster(ClusterState.NONE)
                .files(Map.of())
                .unreachableSources(List.of())
                .build();
    }

    /** Returns bare-host facts for every host in the manifest, with {@code variation} applied to each. */
    public static ClusterFacts facts(KubeOneCluster manifest, UnaryOperator<HostFacts> variation) {
        var facts = new ArrayList<HostFacts>();
        manifest.hosts().forEach(host -> facts.add(variation.apply(bare(host, DEBIAN))));
        return new ClusterFacts(facts, ApiFacts.NONE, FormerHosts.NONE);
    }

    public static ClusterView wanted(KubeOneCluster manifest, ClusterFacts facts) {
        return ClusterView.of(DesiredCluster.of(manifest, COMPONENTS), facts, OsCatalog.shipped());
    }

    public static ClusterView bareCluster() {
        return wanted(manifest(), facts(manifest(), UnaryOperator.identity()));
    }

    public static HostFacts with(HostFacts f, Machine machine) {
        return f.toBuilder().machine(machine).build();
    }

    public static HostFacts with(HostFacts f, ClusterState cluster) {
        return f.toBuilder().cluster(cluster).build();
    }

    public static HostFacts with(HostFacts f, Os os) {
        return f.toBuilder().os(os).build();
    }

    /** Returns the machine in the state that PrepareOs leaves it in. */
    public static Machine prepared(Machine m) {
        return m.toBuilder()
                .swap(false)
                .clockSkewMs(0)
                .root(true)
                .listeningPorts(List.of())
                .modules(HostFiles.WANTED_MODULES)
                .sysctl(HostFiles.WANTED_SYSCTL)
                .build();
    }
}
