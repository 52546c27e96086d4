package dev.kubeone.workflows;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;
import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.Containerd;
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
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An example manifest, hosts and steps for tests. */
public final class Example {
    private Example() {}

    /** Returns a cluster with control plane nodes cp-1… and workers w-1…. If cp-2 exists, it is the leader. */
    public static KubeOneCluster manifest(String name, int controlPlanes, int workers) {
        return Defaults.of(KubeOneCluster.class).toBuilder()
                .apiVersion("kubeone.k8c.io/v1beta2")
                .kind("KubeOneCluster")
                .name(name)
                .controlPlane(ControlPlane.of(hosts("cp-", controlPlanes, 2)))
                .staticWorkers(new StaticWorkers(hosts("w-", workers, 0)))
                .apiEndpoint(new ApiEndpoint("api.example.com", 6443, List.of(), "", null, null))
                .cloudProvider(CloudProviderBuilder.builder()
                        .cloudConfig("")
                        .csiConfig("")
                        .secretProviderClassName("")
                        .none(new CloudProvider.None())
                        .build())
                .versions(new Versions("1.34.4"))
                .containerRuntime(new ContainerRuntime(new Containerd(Map.of(), false, "")))
                .clusterNetwork(Defaults.of(ClusterNetwork.class).toBuilder()
                        .podSubnet("10.244.0.0/16")
                        .serviceSubnet("10.96.0.0/12")
                        .serviceDomainName("cluster.local")
                        .nodePortRange("30000-32767")
                        .cni(Cni.ofExternal())
                        .kubeProxy(new KubeProxy(false, null, new KubeProxy.IpTables(), null, Map.of()))
                        .build())
                .proxy(Proxy.NONE)
                .addons(new Addons(true, Map.of(), "", List.of(), List.of()))
                .systemPackages(new SystemPackages(true))
                .registryConfiguration(new RegistryConfiguration("", false))
                .features(Defaults.of(Features.class).toBuilder()
                        .metricsServer(new Features.MetricsServer(true))
                        .build())
                .packageSources(new PackageSources(
                        new PackageSources.Kubernetes(PackageSources.Method.auto, "https://pkgs.k8s.io", ""),
                        new PackageSources.ContainerdPackages("https://download.docker.com", "2.2"),
                        new PackageSources.CniPlugins("https://github.com"),
                        null))
                .build();
    }

    private static List<HostConfig> hosts(String prefix, int count, int leader) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> host(prefix + i, i == leader))
                .toList();
    }

    private static HostConfig host(String name, boolean leader) {
        return HostConfigBuilder.builder()
                .ipv6Addresses(List.of())
                .taints(List.of())
                .annotations(Map.of())
                .sudoPassword("")
                .publicAddress("192.0.2.1")
                .privateAddress("")
                .sshPort(22)
                .sshUsername("root")
                .sshPrivateKeyFile("")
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
                .isLeader(leader)
                .labels(Map.of("role", "test"))
                .kubelet(KubeletConfig.DEFAULTS.toBuilder().maxPods(110).build())
                .operatingSystem("")
                .build();
    }

    public static RunRequest request(String cluster, boolean autoApprove, boolean planOnly) {
        return new RunRequest(
                manifest(cluster, 3, 1), FileBundle.EMPTY, autoApprove, planOnly, "ann@laptop", RunOptions.NONE);
    }

    public static HostFacts facts(HostConfig host) {
        return HostFacts.unreachable(host.displayName(), null);
    }

    /** Returns a host step with an ID such as "cp-1/Name" and at most two attempts. */
    public static PlannedStep step(String host, String name) {
        return step(host, name, new StepPolicy(60, 2, false, false));
    }

    public static PlannedStep step(String host, String name, StepPolicy policy) {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor(name))
                .subject(Subject.ofHost(host))
                .differences(List.of())
                .id(host + "/" + name)
                .name(name)
                .host(host)
                .title("do " + name)
                .reason("it is missing")
                .inputs(Map.of("a", "b"))
                .policy(policy)
                .build();
    }

    public static Lane lane(PlannedStep... steps) {
        return new Lane(steps[0].host(), Stream.of(steps).toList());
    }
}
