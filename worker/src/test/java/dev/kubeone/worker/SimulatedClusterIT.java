package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.Proxy;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import dev.kubeone.simulation.ExampleCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real workflows in a worker process on simulated hosts, with nothing but a JDK. */
class SimulatedClusterIT {
    /**
     * The number of host jobs in an install of three control plane nodes and a worker: six preparation jobs per host,
     * three watchdogs, three timers, four to initialize or join, four to record files and four checks.
     */
    static final int JOBS = 4 * 6 + 3 + 3 + 4 + 4 + 4;

    @Test
    void aClusterIsInstalledUpgradedAcrossAWorkerRestartAndReconciled(@TempDir Path folder)
            throws ReflectiveOperationException {
        var server = new InMemoryServer();
        try (var site = new Site(folder, 100, Map.of(), Optional.empty(), server)) {
            site.startWorker();
            var installed = site.result(site.start(ExampleCluster.named("demo", "1.33.13", 3)), 120);
            assertThat(installed.state())
                    .as(String.valueOf(installed.failure()))
                    .isEqualTo(RunState.DONE);
            assertThat(installed.simulated()).isTrue();

            // The gate after each batch waits in real time. RehearsedRunIT upgrades in several batches.
            var oneBatch = UpgradePolicy.DEFAULT.toBuilder().maxUnavailable("3").build();
            var manifest = ExampleCluster.named("demo", "1.34.4", 3).toBuilder()
                    .upgrade(oneBatch)
                    .build();
            var upgrade = site.startUpgrade(manifest);
            Awaitility.await("the first control plane")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> site.status(upgrade).steps().stream()
                            .anyMatch(step ->
                                    step.name().equals("KubeadmUpgradeApply") && step.state() == StepState.DONE));
            site.replaceWorker();
            assertThat(site.closed(upgrade)).isFalse();
            // This server cannot list runs, so the new worker gets the interrupted steps only after their heartbeat
            // timeout.
            site.awaitWorker();
            server.skip(Duration.ofMinutes(1));
            assertThat(site.result(upgrade, 240).state()).isEqualTo(RunState.DONE);
            site.journals().assertEachJobRanOnce(UpgradeSteps.INSTALLED + UpgradeSteps.UPGRADED);

            var changed = manifest.toBuilder()
                    .proxy(new Proxy("http://192.0.2.1:3128", "", "", "", ""))
                    .build();
            var fixAll = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
            var reconciled = site.result(site.startReconcile(changed, fixAll), 120);
            assertThat(reconciled.steps())
                    .allMatch(step -> step.state() == StepState.DONE)
                    .anyMatch(step -> step.name().equals("RestartWithProxy"));
            assertThat(site.secondRun(changed)).isEqualTo(RunState.NOTHING_TO_DO);
        }
    }
}
