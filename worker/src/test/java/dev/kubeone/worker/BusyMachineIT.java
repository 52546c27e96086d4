package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.run.RunState;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.Tier;
import io.temporal.api.common.v1.WorkflowExecution;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A busy worker must not be treated as lost. Installs many hosts in parallel while other processes saturate every core.
 * Use {@code -Dkubeone.hosts=100} to test more hosts.
 */
@Isolated("it measures time")
@Tag(Tier.RELEASE)
class BusyMachineIT {
    private static final int HOSTS = Integer.getInteger("kubeone.hosts", 20);

    @Test
    void noAttemptIsLostWhileOthersBurnEveryCore(@TempDir Path folder) {
        var others = IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .mapToObj(core -> Processes.start(Path.of("/dev/null"), Map.of(), "yes"))
                .toList();
        try (var site = new Site(folder, 20)) {
            site.startWorker();
            var run = site.start(ExampleCluster.named("busy", "1.34.4", HOSTS - 3));

            var status = site.result(run, 600);

            assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
            assertThat(unwanted(site, run)).isEmpty();
            assertThat(site.workerLog()).content().doesNotContain("deadlock");
        } finally {
            others.forEach(Processes::kill);
        }
    }

    /** Returns the activities that timed out, failed or started more than once. */
    private static List<String> unwanted(Site site, WorkflowExecution run) {
        return site.client().fetchHistory(run.getWorkflowId(), run.getRunId()).getEvents().stream()
                .filter(event -> event.hasActivityTaskTimedOutEventAttributes()
                        || event.hasActivityTaskFailedEventAttributes()
                        || event.getActivityTaskStartedEventAttributes().getAttempt() > 1)
                .map(event -> event.toString())
                .toList();
    }
}
