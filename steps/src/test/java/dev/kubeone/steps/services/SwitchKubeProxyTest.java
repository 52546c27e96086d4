package dev.kubeone.steps.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeProxy;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchKubeProxyTest {
    private final ObservedCluster cluster = new ObservedCluster();

    @Test
    void onlyTheNodesInAnotherModeChangeInOneLane() {
        select("nftables");
        cluster.add("cp-1", mode("nftables"));
        Stream.of("cp-2", "cp-3", "w-1").forEach(host -> cluster.add(host, mode("iptables")));

        var plan = cluster.plan(RunKind.APPLY);

        assertThat(ObservedCluster.ids(plan, "SwitchKubeProxy|ConfigureKubeProxy|Drain.*"))
                .containsExactly(
                        "cp-2/SwitchKubeProxy",
                        "cp-3/SwitchKubeProxy",
                        "w-1/SwitchKubeProxy",
                        "cluster/ConfigureKubeProxy");
        assertThat(plan.stages()).allMatch(stage -> stage.lanes().size() == 1);
        assertThat(plan.warnings())
                .anyMatch(text -> text.contains("from iptables to nftables") && text.contains("127.0.0.1"));
    }

    @ParameterizedTest
    @CsvSource({"iptables, nftables, Canal keeps its data plane", "nftables, ipvs, NetworkPolicies lapse"})
    void thePlanNamesTheEffectOnCanal(String from, String to, String effect) {
        select(to);
        cluster.add("w-1", mode(from));

        use(new Cni(new Cni.Canal(1450), null, null, null, null));
        assertThat(cluster.plan(RunKind.APPLY).warnings()).anyMatch(text -> text.contains(effect));
        use(Cni.ofExternal());
        assertThat(cluster.plan(RunKind.APPLY).warnings())
                .anyMatch(text -> text.contains("kube-proxy changes"))
                .noneMatch(text -> text.contains("Canal"));
    }

    @Test
    void aModeThatNoManifestHasSetIsTheUsers() {
        cluster.add("w-1", mode("ipvs"));
        assertThat(ObservedCluster.ids(cluster.plan(RunKind.APPLY), "SwitchKubeProxy"))
                .isEmpty();

        var applied = new TreeMap<>(cluster.api.applied());
        applied.put(ConfigureKubeProxy.NAME, "/mode");
        cluster.api = cluster.api.toBuilder().applied(applied).build();
        assertThat(ObservedCluster.ids(cluster.plan(RunKind.APPLY), "SwitchKubeProxy"))
                .containsExactly("w-1/SwitchKubeProxy");
    }

    @ParameterizedTest
    @CsvSource({
        "4.18.0-553.el8, 1",
        "5.4.0-216-generic, 1",
        "5.12.19, 1",
        "5.13.0, 0",
        "5.15.0-1-aws, 0",
        "6.1.0-40-amd64, 0"
    })
    void nftablesNeedsARecentKernel(String kernel, int blockers) {
        select("nftables");
        var host = cluster.host("w-1");
        cluster.put(host.toBuilder()
                .machine(host.machine().toBuilder().kernel(kernel).build())
                .build());

        assertThat(new ProxyModeSupported().blockers(cluster.view())).hasSize(blockers);
    }

    @Test
    void ipvsNeedsItsModule() {
        select("ipvs");
        cluster.add("w-1", CheckFact.of("services.lacksIpvs"));

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .singleElement()
                .asString()
                .contains("ProxyModeSupported", "ip_vs");
    }

    @Test
    void aReleaseWithoutIpvsIsRefusedWhileANodeRunsIt() {
        cluster.add("w-1", mode("ipvs"));

        assertThat(new ProxyModeSupported().blockers(cluster.view())).isEmpty();
        assertThat(new ProxyModeSupported().blockers(cluster.view().to("1.40.0")))
                .singleElement()
                .extracting(Blocker::why)
                .asString()
                .contains("does not support ipvs");
    }

    private static CheckFact mode(String mode) {
        return CheckFact.of("services.proxyMode", mode);
    }

    private void use(Cni cni) {
        cluster.manifest = cluster.manifest.toBuilder()
                .clusterNetwork(cluster.manifest.clusterNetwork().with(cni))
                .build();
    }

    private void select(String mode) {
        var proxy = new KubeProxy(
                false,
                mode.equals("ipvs") ? Defaults.of(KubeProxy.Ipvs.class) : null,
                null,
                mode.equals("nftables") ? new KubeProxy.NfTables() : null,
                Map.of());
        cluster.manifest = cluster.manifest.toBuilder()
                .clusterNetwork(cluster.manifest.clusterNetwork().toBuilder()
                        .kubeProxy(proxy)
                        .build())
                .build();
    }
}
