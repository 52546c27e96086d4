package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.Tier;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Two workers share one run, and a single worker is enough to finish it. */
@Execution(CONCURRENT)
@Tag(Tier.NIGHTLY)
class TwoWorkersIT {
    @Test
    void anUpgradeSurvivesAWorkerAndThenAServerCrash(@TempDir Path folder) {
        try (var site = new Site(folder, 20)) {
            site.startWorker();
            site.awaitWorker();
            var first = site.keepWorker();
            site.startWorker();
            site.awaitWorker();
            var install = site.start(ExampleCluster.named("demo", "1.33.13", 3));
            assertThat(site.result(install, 120).state()).isEqualTo(RunState.DONE);
            assertThat(hands(site, install)).as("workers that took steps").hasSize(2);

            var run = site.startUpgrade(ExampleCluster.named("demo", "1.34.4", 3));
            var tail = site.tail(run);
            var seen = new TreeSet<String>();
            tail.await(seen, "KubeadmUpgradeApply");
            Processes.kill(first);
            tail.await(seen, "UpgradeKubelet");
            site.server().kill();
            site.server().start();

            assertThat(site.result(run, 180).state()).isEqualTo(RunState.DONE);
            var again = site.startUpgrade(ExampleCluster.named("demo", "1.34.4", 3));
            assertThat(site.result(again, 60).state()).isEqualTo(RunState.NOTHING_TO_DO);
        }
    }

    /** Returns the identities of the workers that ran the activities. */
    private static Set<String> hands(Site site, WorkflowExecution run) {
        return site.client().fetchHistory(run.getWorkflowId(), run.getRunId()).getEvents().stream()
                .filter(HistoryEvent::hasActivityTaskStartedEventAttributes)
                .map(event -> event.getActivityTaskStartedEventAttributes().getIdentity())
                .collect(Collectors.toSet());
    }
}
