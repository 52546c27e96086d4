package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of a default install, upgrade and reset are idempotent on simulated hosts, and resume after an interruption. */
class StepHarnessTest {

    @TempDir
    Path folder;

    @Test
    void theStepsOfInstallUpgradeAndResetAreCutOffAndRunTwice() {
        var harness = new StepHarness(folder);
        harness.prove(RunKind.INSTALL, ExampleCluster.named("demo", "1.33.13", 2));
        harness.prove(RunKind.UPGRADE, ExampleCluster.named("demo", "1.35.4", 2));
        harness.prove(RunKind.RESET, ExampleCluster.named("demo", "1.35.4", 2));

        assertThat(harness.proven())
                .contains("KubeadmInit", "JoinWorker", "KubeadmUpgradeApply", "UpgradeKubelet", "ResetHost");
    }
}
