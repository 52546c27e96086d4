package dev.kubeone.worker.metrics;

import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.threads.Daemons;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.workflows.contract.Names;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import io.temporal.client.WorkflowTargetOptions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the state of open runs and the age of backups. All workers report the same values. */
public final class ClusterMetrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMetrics.class);
    private static final Duration RUNS = Duration.ofSeconds(10);

    private static final Duration BACKUPS = Duration.ofMinutes(1);

    private final WorkflowClient client;
    private final String queue;

    private final BackupMetrics backups;
    private final MultiGauge steps;
    private final MultiGauge started;
    private final MultiGauge waiting;

    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(new Daemons("cluster-metrics"));

    /** @param queue the task queue whose runs are reported */
    public ClusterMetrics(Metrics metrics, WorkflowClient client, String queue, BackupStore backups) {
        this.backups = new BackupMetrics(metrics, backups);
        this.client = client;
        this.queue = queue;

        this.steps = gauge(metrics, "kubeone.run.steps", "Steps of open runs, by state", null);
        this.started = gauge(metrics, "kubeone.run.started.timestamp", "Start time of an open run", "seconds");
        this.waiting = gauge(
                metrics,
                "kubeone.run.waiting.since.timestamp",
                "Time at which an open run started waiting for an operator decision",
                "seconds");
    }

    private static MultiGauge gauge(Metrics metrics, String name, String description, @Nullable String unit) {
        return MultiGauge.builder(name).description(description).baseUnit(unit).register(metrics.registry());
    }

    /** Starts the periodic refresh. */
    public void start() {
        every(RUNS, this::refreshRuns);

        every(BACKUPS, backups::refresh);
    }

    private void every(Duration pause, Runnable refresh) {
        var unused = clock.scheduleWithFixedDelay(
                () -> {
                    try {
                        refresh.run();
                    } catch (RuntimeException cause) {
                        // Keep the previous values. /readyz reports whether the server is reachable.
                        LOG.debug("could not refresh metrics", cause);
                    }
                },
                0,
                pause.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void refreshRuns() {
        var open = list(" AND ExecutionStatus = 'Running'")
                .flatMap(run -> status(run).stream())
                .toList();
        steps.register(open.stream().flatMap(ClusterMetrics::states).toList(), true);
        started.register(rows(open.stream(), RunStatus::startedAtMs), true);
        waiting.register(
                rows(open.stream().filter(run -> run.state().waitsForPerson()), RunStatus::waitingSinceMs), true);
    }

    private Optional<RunStatus> status(WorkflowExecutionMetadata run) {
        try {
            var target = WorkflowTargetOptions.newBuilder()
                    .setWorkflowId(run.getExecution().getWorkflowId())
                    .setRunId(run.getExecution().getRunId())
                    .build();
            return Optional.of(
                    client.newUntypedWorkflowStub(target, Optional.empty()).query("status", RunStatus.class));
        } catch (RuntimeException silent) {
            LOG.debug("could not query the status of {}", run.getExecution().getWorkflowId(), silent);
            return Optional.empty();
        }
    }

    private static Stream<Row<?>> states(RunStatus run) {
        return Arrays.stream(StepState.values())
                .map(state -> Row.of(
                        Tags.of("cluster", run.cluster(), "state", word(state)),
                        run.steps().stream()
                                .filter(step -> step.state() == state)
                                .count()));
    }

    private static List<Row<?>> rows(Stream<RunStatus> runs, java.util.function.ToLongFunction<RunStatus> millis) {
        return runs.<Row<?>>map(run -> Row.of(
                        Tags.of("cluster", run.cluster(), "kind", run.kind().verb(), "state", word(run.state())),
                        millis.applyAsLong(run) / 1000.0))
                .toList();
    }

    private static String word(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    private Stream<WorkflowExecutionMetadata> list(String more) {
        return client.listExecutions(
                "WorkflowId STARTS_WITH '" + Names.clusterWorkflow("") + "' AND TaskQueue = '" + queue + "'" + more);
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
