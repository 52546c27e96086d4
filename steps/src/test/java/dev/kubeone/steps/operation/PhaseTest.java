package dev.kubeone.steps.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PhaseTest {
    private static final TakeBackup SNAPSHOT = new TakeBackup();
    private final ClusterView view = UpgradeExample.at("1.34.4").wanted();

    private static Phase snapshot(String name, List<Step<?>> declared) {
        return Phase.of(
                name,
                declared,
                (view, outline) -> outline.stage(name).lane("etcd").add(SNAPSHOT.beforeChange(view, name)));
    }

    @Test
    void aRepeatedStepIsAnError() {
        var twice = Phase.group("run", snapshot("first", List.of(SNAPSHOT)), snapshot("second", List.of(SNAPSHOT)));

        assertThatThrownBy(() -> twice.outline(view))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("'second' repeats cluster/TakeBackup");
    }

    @Test
    void aSharedStepStaysWhereItFirstOccurs() {
        var second = snapshot("second", List.of()).when(any -> true).sharing(List.of(SNAPSHOT));

        var outline =
                Phase.group("run", snapshot("first", List.of(SNAPSHOT)), second).outline(view);

        assertThat(outline.stages()).extracting(Stage::title).containsExactly("first");
    }

    @Test
    void aPhaseMustDeclareItsSteps() {
        assertThatThrownBy(() -> snapshot("only", List.of()).outline(view))
                .hasMessageContaining("'only' does not declare TakeBackup");
    }

    @Test
    void aPhaseReceivesTheViewThatThePreviousOneReturns() {
        var seen = new ArrayList<String>();
        var look = Phase.of(
                "look",
                List.of(),
                (next, outline) ->
                        seen.add(next.version() + " " + outline.observed().version()));

        Phase.group("run", look, Phase.viewing("next", same -> same.to("1.35.4")), look)
                .outline(view);

        assertThat(seen).containsExactly("1.34.4 1.34.4", "1.35.4 1.34.4");
    }
}
