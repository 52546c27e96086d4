package dev.kubeone.steps.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.plan.ClusterView;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PhaseTest {
    private static final TakeBackup SNAPSHOT = new TakeBackup();
    private final ClusterView view = UpgradeExample.at("1.34.4").wanted();

    private static Phase snapshot(String name) {
        return Phase.of((view, outline) -> outline.stage(name).lane("etcd").add(SNAPSHOT.beforeChange(view, name)));
    }

    @Test
    void aRepeatedStepIsAnError() {
        var twice = Phase.group(snapshot("first"), snapshot("second"));

        assertThatThrownBy(() -> twice.outline(view))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("repeats cluster/TakeBackup");
    }

    @Test
    void aSharedStepStaysWhereItFirstOccurs() {
        var second = snapshot("second").when(any -> true).sharingSteps();

        var outline = Phase.group(snapshot("first"), second).outline(view);

        assertThat(outline.stages()).extracting(Stage::title).containsExactly("first");
    }

    @Test
    void aPhaseReceivesTheViewThatThePreviousOneReturns() {
        var seen = new ArrayList<String>();
        var look = Phase.of((next, outline) ->
                seen.add(next.version() + " " + outline.observed().version()));

        Phase.group(look, Phase.viewing(same -> same.to("1.35.4")), look).outline(view);

        assertThat(seen).containsExactly("1.34.4 1.34.4", "1.35.4 1.34.4");
    }
}
