package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForecastTest {
    private static final long MINUTE = 60_000;

    @Test
    void theMedianOfEachStepAlongTheLongestWay() {
        var forecast = Forecast.by(List.of(run(2 * MINUTE, MINUTE), run(3 * MINUTE, MINUTE), run(90 * MINUTE, MINUTE)));

        // cp-1 prepares and then initializes; w-1 prepares in parallel.
        assertThat(forecast.whole(Samples.plan())).contains("about 4 m, based on this cluster's earlier runs");
    }

    @Test
    void countsOnlyTheRemainingTimeOfUnfinishedSteps() {
        var forecast = Forecast.by(List.of(run(3 * MINUTE, 2 * MINUTE)));
        var now = Samples.ZERO + 10 * MINUTE;
        var running = Samples.status(
                RunState.RUNNING,
                List.of(
                        Samples.done(Samples.prepare("cp-1"), 0, MINUTE, MINUTE),
                        Samples.done(Samples.prepare("w-1"), 0, MINUTE, MINUTE)));

        assertThat(forecast.left(Samples.plan(), running, now)).hasValue(2 * MINUTE);
        assertThat(Forecast.leftText(2 * MINUTE)).isEqualTo("about 2 m left, based on this cluster's earlier runs");
    }

    @Test
    void aFarOverdueStepGivesNoEstimate() {
        var forecast = Forecast.by(List.of(run(3 * MINUTE, 2 * MINUTE)));
        var prepare = Samples.done(Samples.prepare("cp-1"), 1, 0, 0).toBuilder()
                .state(StepState.RUNNING)
                .build();
        var running = Samples.status(RunState.RUNNING, List.of(prepare));

        assertThat(forecast.left(Samples.plan(), running, Samples.ZERO + 5 * MINUTE))
                .isPresent();
        assertThat(forecast.left(Samples.plan(), running, Samples.ZERO + 7 * MINUTE))
                .isEmpty();
    }

    @Test
    void estimatesAWorkerFromOtherWorkers() {
        var earlier = Samples.status(
                RunState.DONE,
                List.of(
                        Samples.done(Samples.prepare("cp-1"), 1, 9 * MINUTE, 1),
                        Samples.done(Samples.prepare("w-1"), 1, 1 + MINUTE, 1)));
        var worker = Samples.plan(
                List.of(Stage.of("Prepare", List.of(new Lane("w-1", List.of(Samples.prepare("w-1")))))),
                List.of(),
                "77");

        assertThat(Forecast.by(List.of(earlier)).whole(worker))
                .contains("about 60 s, based on this cluster's earlier runs");
    }

    @Test
    void noEstimateForStepsThatNeverRan() {
        assertThat(Forecast.by(List.of()).whole(Samples.plan())).isEmpty();
        assertThat(Forecast.by(List.of(run(MINUTE, MINUTE))).whole(Samples.batches()))
                .as("the gate has never run")
                .isEmpty();
    }

    @Test
    void aRunThatIsOverHasNothingLeft() {
        assertThat(Forecast.by(List.of(run(MINUTE, MINUTE))).left(Samples.plan(), Samples.done(), Samples.ZERO))
                .isEmpty();
    }

    private static RunStatus run(long prepareMs, long initMs) {
        return Samples.status(
                RunState.DONE,
                List.of(
                        Samples.done(Samples.prepare("cp-1"), 1000, 1000 + prepareMs, prepareMs),
                        Samples.done(Samples.init(), 1000, 1000 + initMs, initMs)));
    }
}
