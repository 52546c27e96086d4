package dev.kubeone.steps.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.steps.Example;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerGroupsTest {
    private static final String LABEL = "tier";

    @Test
    void aWorkerBelongsToTheFirstGroupItsLabelsMatchElseToTheRest() {
        var labels = Example.manifest().staticWorkers().hosts().get(0).labels();
        var own = labels.isEmpty() ? Map.<String, String>of() : labels;

        assertThat(WorkerGroups.batchPolicy(with(new UpgradePolicy.Group(own, "2")))
                        .groups())
                .extracting(BatchPolicy.Group::maxUnavailable)
                .containsExactly("2");
        assertThat(WorkerGroups.batchPolicy(with(new UpgradePolicy.Group(Map.of(LABEL, "no-such"), "2")))
                        .groups())
                .extracting(BatchPolicy.Group::maxUnavailable)
                .containsExactly("25%");
    }

    @Test
    void theFailureBudgetIsAShareOfAllWorkers() {
        assertThat(WorkerGroups.batchPolicy(with()).failureBudget()).isEqualTo(1);
    }

    private static KubeOneCluster with(UpgradePolicy.Group... groups) {
        var policy = UpgradePolicy.DEFAULT.toBuilder()
                .maxUnavailable("25%")
                .growing(true)
                .failureBudget("100%")
                .groups(List.of(groups))
                .build();
        return Example.manifest().toBuilder().upgrade(policy).build();
    }
}
