package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import io.temporal.api.common.v1.WorkflowExecution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests an upgrade that repeatedly continues as new, as an upgrade of hundreds of hosts does. The worker verifies
 * signatures and is killed in each history.
 */
@Execution(CONCURRENT)
@Isolated("it measures time")
@Tag(Tier.NIGHTLY)
class LongRunIT {
    /** An upgrade of six hosts has several hundred events. */
    private static final List<String> SHORT_HISTORIES =
            List.of("--dynamic-config-value", "limit.historyCount.suggestContinueAsNew=100");

    @Test
    void anUpgradeIsOneRunAcrossHistoriesAndWorkers(@TempDir Path folder) throws IOException {
        var owner = TestSigner.in(folder.resolve("owner"));
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("state/allowed_signers"), owner.line("owner@example.org", ""));
        try (var site = new Site(folder, 25, Map.of(), Optional.of(owner), SHORT_HISTORIES)) {
            site.startWorker();
            assertThat(site.result(site.start(ExampleCluster.named("demo", "1.33.13", 3)), 180)
                            .state())
                    .isEqualTo(RunState.DONE);
            var run = site.startUpgrade(ExampleCluster.named("demo", "1.34.4", 3));
            var parts = killedInEachHistory(site, run);

            var status = site.result(run, 180);

            assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
            assertThat(status.steps()).allMatch(step -> step.state() == StepState.DONE);
            assertThat(status.requestedBy()).isEqualTo("owner@example.org");
            assertThat(run.getRunId().replace("-", "")).endsWith(status.runId());
            assertThat(parts).as("histories of the upgrade").hasSizeGreaterThan(2);
            site.journals().assertEachJobRanOnce(UpgradeSteps.INSTALLED + UpgradeSteps.UPGRADED);
        }
    }

    /** Kills a worker in each history of the run and returns the run IDs of the histories. */
    private static Set<String> killedInEachHistory(Site site, WorkflowExecution run) {
        var parts = new TreeSet<String>();
        for (var next = Optional.of(run); next.isPresent(); next = site.next(next.get())) {
            var tail = site.tail(next.get());
            while (!tail.over()) {
                if (!tail.completed().isEmpty()
                        && !tail.over()
                        && parts.add(next.get().getRunId())) {
                    site.replaceWorker();
                }
            }
            parts.add(next.get().getRunId());
        }
        return parts;
    }
}
