package dev.kubeone.steps.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrownSubnetTest {
    private final ObservedCluster cluster = new ObservedCluster();

    @BeforeEach
    void runsWithTheDefaultSubnet() {
        for (var name : ObservedCluster.CONTROL_PLANES) {
            cluster.change(
                    name, state -> state.toBuilder().podSubnet("10.244.0.0/16").build());
            var host = cluster.host(name);
            var flags = ComponentFlags.wanted(cluster.manifest, ComponentFlags.CONTROLLER_MANAGER);
            cluster.put(host.toBuilder()
                    .components(host.components().toBuilder()
                            .flags(Map.of(ComponentFlags.CONTROLLER_MANAGER, flags))
                            .build())
                    .build());
        }
    }

    @ParameterizedTest
    @CsvSource({"flannel, 10.244.0.0/16, 0", "flannel, 10.244.0.0/15, 3", "canal, 10.240.0.0/13, 3"})
    void theControllerManagersGetALargerSubnetWithoutADrain(String network, String subnet, int steps) {
        select(network, subnet);

        assertThat(ObservedCluster.ids(cluster.plan(RunKind.APPLY), "ConfigureComponents|Drain.*"))
                .hasSize(steps)
                .allMatch(id -> id.endsWith("/ConfigureComponents"));
    }

    @ParameterizedTest
    @CsvSource({"flannel, 10.246.0.0/15", "flannel, 10.244.0.0/17", "cilium, 10.244.0.0/15", "external, 10.244.0.0/15"})
    void otherChangesAreRefused(String network, String subnet) {
        select(network, subnet);

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .anyMatch(text -> text.startsWith("SameSubnets") && text.contains("can only grow"));
    }

    @Test
    void itDoesNotGrowWithoutThePodNetwork() {
        select("flannel", "10.244.0.0/15");

        assertThat(ObservedCluster.blockers(
                        cluster.plan(RunKind.RECONCILE, new RunKind.ReconcileOptions(Set.of(DriftKind.files)))))
                .anyMatch(text -> text.contains("does not fix addons"));
    }

    @Test
    void aRouteOrANameServerInTheNewPartBlocks() {
        select("flannel", "10.244.0.0/15");
        cluster.add("w-1", CheckFact.of("network.routes", "10.245.1.0/24", "wg0"));
        cluster.add("cp-2", CheckFact.of("network.neighbours", "10.245.0.53", "name server"));
        cluster.add("cp-3", CheckFact.of("network.neighbours", "192.0.2.1", "gateway"));

        assertThat(cluster.plan(RunKind.APPLY).blockers())
                .extracting(Blocker::why)
                .satisfiesExactly(
                        why -> assertThat(why).contains("name server 10.245.0.53"),
                        why -> assertThat(why).contains("route to 10.245.1.0/24"));
    }

    private void select(String network, String subnet) {
        cluster.with("clusterNetwork: {cni: {%s: {}}}".formatted(network));
        cluster.manifest = cluster.manifest.toBuilder()
                .clusterNetwork(cluster.manifest.clusterNetwork().toBuilder()
                        .podSubnet(subnet)
                        .build())
                .build();
    }

    @Test
    void anotherFamilyIsRefusedUnderItsOwnField() {
        cluster.change(
                ObservedCluster.CONTROL_PLANES.get(0),
                state -> state.toBuilder().podSubnet("10.244.0.0/16,fd01::/48").build());

        assertThat(ObservedCluster.blockers(cluster.plan(RunKind.APPLY)))
                .anyMatch(text -> text.startsWith("SameSubnets") && text.contains("cannot gain or lose an IP family"));
    }
}
