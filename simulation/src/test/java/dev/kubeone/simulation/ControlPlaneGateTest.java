package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneGateTest {
    @ParameterizedTest
    @CsvSource({"500, false", "6000, true"})
    void aRenewalDuringTheOtherChecksCountsOnlyIfItIsRecent(int hostDelayMs, boolean waits, @TempDir Path folder) {
        var manifest = ExampleCluster.named("demo");
        var harness = new StepHarness(folder);
        harness.runAll(manifest, harness.plan(RunKind.INSTALL, manifest, RunOptions.NONE));
        var view = harness.view(RunKind.APPLY, manifest, RunOptions.NONE);
        var gate = new CheckControlPlane().planned(view, view.controlPlanes().get(2), 3);
        harness.fault("cp-3", "reachedAfterMs: " + hostDelayMs);

        harness.runAll(manifest, gate.stream().toList());

        assertThat(harness.lines().stream().anyMatch(line -> line.startsWith("waiting for leader election")))
                .isEqualTo(waits);
    }
}
