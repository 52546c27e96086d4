package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.HostFacts.Machine;
import dev.kubeone.model.facts.HostFacts.Os;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.Golden;
import dev.kubeone.steps.os.OsGuards;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GuardsTest {
    @Test
    void bareHostsPass() {
        assertThat(plan(UnaryOperator.identity()).blockers()).isEmpty();
    }

    @Test
    void everythingThatIsWrongIsSaidAtOnce() {
        var plan = plan(GuardsTest::broken);
        Golden.check(
                "blockers.txt",
                plan.blockers().stream().map(Blocker::sentence).collect(Collectors.joining("\n", "", "\n")));
        assertThat(plan.stages()).isEmpty();
    }

    @Test
    void reportsNoVersionForMemberWithoutKubelet() {
        var manifest = Example.manifest();
        var member = ClusterState.NONE.toBuilder()
                .adminConf(true)
                .kubeletConf(true)
                .staticPods(List.of("kube-apiserver"))
                .etcdData(true)
                .owner("demo")
                .complete(true)
                .apiHealthy(true)
                .build();
        var wanted = Example.wanted(manifest, Example.facts(manifest, facts -> Example.with(facts, member)));

        assertThat(new VersionGuards.SameVersion().blockers(wanted))
                .isNotEmpty()
                .allSatisfy(blocker -> assertThat(blocker.why())
                        .isEqualTo("the host belongs to a cluster but its kubelet is missing, so its version is"
                                + " unknown"));
    }

    @Test
    void reportsUnimplementedFields() {
        var usual = Example.manifest();
        var network = usual.clusterNetwork().toBuilder()
                .cni(new Cni(null, null, new Cni.WeaveNet(false), null, null))
                .build();
        var provider = CloudProviderBuilder.builder()
                .cloudConfig("")
                .csiConfig("")
                .secretProviderClassName("")
                .equinixmetal(new CloudProvider.Plain())
                .build();
        var asking = usual.toBuilder()
                .clusterNetwork(network)
                .cloudProvider(provider)
                .build();
        var wanted = Example.wanted(asking, Example.facts(asking, f -> f));

        var plan = Planner.plan(RunKind.INSTALL, wanted);

        assertThat(plan.blockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.sentence()).contains("Weave Net is no longer maintained"));
        assertThat(plan.warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning).startsWith("cloudProvider.equinixmetal is not implemented"));
    }

    @Test
    void reportsOperatingSystemMismatch() {
        var manifest = ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {none: {}}
                        clusterNetwork: {cni: {external: {}}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11, hostname: cp-1, operatingSystem: rockylinux}]}
                        staticWorkers: {hosts: [{publicAddress: 192.0.2.14, hostname: w-1, operatingSystem: debian}]}
                        """).read().manifest();

        assertThat(new OsGuards.NamedOperatingSystem()
                        .warnings(Example.wanted(manifest, Example.facts(manifest, f -> f))))
                .containsExactly(
                        "cp-1: the manifest specifies rockylinux, but the host runs debian, which takes precedence");
        assertThat(new OsGuards.NamedOperatingSystem()
                        .warnings(Example.wanted(
                                manifest,
                                Example.facts(
                                        manifest, f -> f.host().equals("cp-1") ? Example.with(f, Example.ROCKY) : f))))
                .isEmpty();
    }

    @Test
    void clonedMachinesAreNamedTogether() {
        var plan = plan(f -> Example.with(f, machine(f, 0, 4000, 50_000, List.of(), "same")));
        assertThat(plan.blockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.sentence())
                        .startsWith("cp-1, cp-2, cp-3, w-1: the hosts have the same machine ID same"));
    }

    private static HostFacts broken(HostFacts f) {
        return switch (f.host()) {
            case "cp-1" ->
                HostFacts.unreachable(
                        "cp-1",
                        new Failure(
                                FailureKind.HOST_UNREACHABLE,
                                "look at the host",
                                "cp-1",
                                "nothing answers on 192.0.2.11:22",
                                "check that the host is up"));
            case "cp-2" -> Example.with(f, machine(f, 90_000, 1000, 500, List.of(6443, 2379), "two"));
            case "cp-3" ->
                f.toBuilder()
                        .os(new Os("plan9", "4", "", "Plan 9"))
                        .cluster(ClusterState.NONE.toBuilder()
                                .kubeletConf(true)
                                .owner("other")
                                .complete(true)
                                .build())
                        .unreachableSources(List.of("https://pkgs.k8s.io"))
                        .build();
            default ->
                Example.with(
                        f,
                        ClusterState.NONE.toBuilder()
                                .kubeletConf(true)
                                .server("https://192.0.2.99:6443")
                                .build());
        };
    }

    private static Machine machine(HostFacts f, long skewMs, long memory, long disk, List<Integer> ports, String id) {
        var m = f.machine();
        return m.toBuilder()
                .memoryMb(memory)
                .freeDiskMb(disk)
                .clockSkewMs(skewMs)
                .machineId(id)
                .listeningPorts(ports)
                .build();
    }

    private static Plan plan(UnaryOperator<HostFacts> variation) {
        var manifest = Example.manifest();
        var wanted = Example.wanted(manifest, Example.facts(manifest, variation));
        return Planner.plan(RunKind.INSTALL, wanted);
    }
}
