package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.steps.versions.DnsMigration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for clusters with their own DNS plugins and storage operators. */
class ClusterContentsTest {
    private static final SafetyFacts.BudgetFacts STORAGE =
            new SafetyFacts.BudgetFacts("storage/manager-1", "minAvailable 1", 0, 1, 1, 1, "");

    private final ObservedCluster cluster = new ObservedCluster();

    private Plan upgrade() {
        cluster.manifest =
                cluster.manifest.toBuilder().versions(new Versions("1.34.5")).build();
        return cluster.plan(RunKind.UPGRADE);
    }

    @Test
    void thePlanNamesThePluginsThatKubeadmDoesNotKnow() {
        var plugins = DnsMigration.plugins("""
                .:53 {
                    kubernetes cluster.local {
                        pods insecure
                    }
                    # template IN A
                    forward . {$UPSTREAM}
                }
                example.org:53 {
                    whoami
                }
                """);
        cluster.contents(
                new SafetyFacts.Contents(List.of(), Map.of(), plugins, "registry.k8s.io/coredns/coredns:v1.12.1"));

        assertThat(plugins).containsExactly("forward", "kubernetes", "whoami");
        assertThat(upgrade().blockers()).isEmpty();
        assertThat(upgrade().warnings()).anyMatch(warning -> warning.contains("keeps them unchanged: whoami;"));
    }

    @Test
    void aCoreDnsThatKubeadmWouldRefuseToDowngradeBlocks() {
        cluster.contents(
                new SafetyFacts.Contents(List.of(), Map.of(), List.of(), "mirror.example:5000/coredns:v1.14.0"));

        assertThat(upgrade().blockers())
                .singleElement()
                .matches(blocker -> blocker.next().endsWith("coredns=mirror.example:5000/coredns:v1.12.1"));
    }

    @Test
    void aBudgetThatRequiresAllPodsBlocksUnlessAControllerReleasesIt() {
        cluster.contents(SafetyFacts.Contents.NONE, STORAGE);
        assertThat(upgrade().blockers())
                .singleElement()
                .matches(blocker -> blocker.next().contains("drain.releasedBudgets"));

        cluster.with("drain: {releasedBudgets: [storage/manager-*]}");
        assertThat(upgrade().blockers()).isEmpty();

        cluster.with("").contents(new SafetyFacts.Contents(List.of(STORAGE.name()), Map.of(), List.of(), ""), STORAGE);
        assertThat(upgrade().blockers()).isEmpty();
        assertThat(upgrade().warnings()).anyMatch(warning -> warning.contains("waits for its controller"));
    }

    @ParameterizedTest
    @CsvSource({
        "InstanceManager, false, true",
        "ReplicaSet, true, true",
        "ReplicaSet, false, false",
        "StatefulSet, false, false"
    })
    void aBudgetOrItsPodsMustBelongToAnOperator(String podOwner, boolean owned, boolean released) {
        var pod = new NodePod(
                "storage", "manager", "1", Map.of(), podOwner + " a", podOwner, false, false, false, true, null);

        assertThat(new Budget("storage", "manager", "minAvailable 1", List.of(), 0, 1, 1, 1, null, owned)
                        .mayBeReleased(List.of(pod)))
                .isEqualTo(released);
    }
}
