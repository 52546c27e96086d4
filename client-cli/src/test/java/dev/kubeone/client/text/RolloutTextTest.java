package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutTextTest {
    @Test
    void aFailedClusterComesWithTheWayToUseAnEditedManifest() {
        var failed = new ClusterProgress("west", "", ClusterProgress.State.FAILED, "refused", "", null, false);
        var wave = new Wave<>("all", 1, 0, "0", false, List.of(failed));
        var status = new RolloutStatus(
                "shops", RunKind.APPLY, RunState.NEEDS_ATTENTION, "", "", "", List.of(wave), List.of());

        assertThat(RolloutText.outcome(status))
                .endsWith(
                        "A rollout keeps the manifests that it started with. To use an edited one:",
                        "  kubeone-client fleet cancel shops",
                        "  kubeone-client fleet apply -f FILE");
    }
}
