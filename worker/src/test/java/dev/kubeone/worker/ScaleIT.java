package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.client.WorkflowExecutionMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures the cost per host for simulated clusters of increasing size, and for many small clusters in parallel. Prints
 * a table and writes it with a plot to {@code target/scale}. {@code -Dkubeone.scale=10,50} sets the sizes.
 */
@Isolated("it measures time")
@Tag(Tier.RELEASE)
class ScaleIT {
    private static final int WORKER_KB = 1 << 20;
    private static final int MINUTES = 60;
    private static final int CLUSTERS = 50;
    private static final Path RESULTS = Path.of("target", "scale");

    @TempDir
    private Path folder;

    /**
     * @param workerMs CPU time of the worker
     * @param serverMs CPU time of the Temporal server
     * @param again the number of retries
     */
    record Figures(
            String what,
            int hosts,
            long planMs,
            long installMs,
            long workerMs,
            long serverMs,
            long workerKb,
            long events,
            long bytes,
            long again) {
        static final String HEAD =
                "| what | plan, s | install, s | worker's CPU, ms a host | server's CPU, ms a host | worker's memory, MB"
                        + " | events a host | history, bytes a host | attempts beyond the first |\n|---|---|---|---|---|---|---|---|---|\n";

        String row() {
            return "| %s | %.1f | %.0f | %d | %d | %d | %d | %d | %d |%n"
                    .formatted(
                            what,
                            planMs / 1000.0,
                            installMs / 1000.0,
                            workerMs / hosts,
                            serverMs / hosts,
                            workerKb >> 10,
                            events / hosts,
                            bytes / hosts,
                            again);
        }
    }

    @Test
    void oneClusterGrows() throws Exception {
        var all = new ArrayList<Figures>();
        for (var size : System.getProperty("kubeone.scale", "10,50,100,300,500").split(",")) {
            var hosts = Integer.parseInt(size);
            all.add(measure(size + " hosts", hosts, List.of(ExampleCluster.named("large", "1.34.4", hosts - 3))));
            keep("one-cluster.md", all);
            Files.writeString(RESULTS.resolve("scale.svg"), ScalePlot.of(all));
        }
        assertThat(all).allSatisfy(figures -> {
            assertThat(figures.workerKb()).isLessThan(WORKER_KB);
            assertThat(figures.again()).isZero();
        });
    }

    @Test
    void manyClustersAreInstalledAtOnce() throws Exception {
        var clusters = IntStream.range(0, CLUSTERS)
                .mapToObj(n -> ExampleCluster.apart("small-" + n, n))
                .toList();
        keep("many-clusters.md", List.of(measure(CLUSTERS + " clusters of 4", CLUSTERS * 4, clusters)));
    }

    private Figures measure(String what, int hosts, List<KubeOneCluster> clusters) throws IOException {
        var home = Files.createDirectories(folder.resolve(what.replace(' ', '-')));
        var environment = Map.of("KUBEONE_PAYLOADS", "file:" + home.resolve("payloads"), "_JAVA_OPTIONS", "-Xmx512m");
        try (var site = new Site(home, 20, environment)) {
            site.startWorker();
            site.awaitWorker();
            var worker = site.keepWorker().pid();
            var began = System.nanoTime();
            var plan = site.plan(clusters.get(0));
            var planMs = (System.nanoTime() - began) / 1_000_000;
            assertThat(plan.state()).isEqualTo(RunState.DONE);
            var server = server();
            var before = processorMs(worker);
            var serverBefore = processorMs(server);
            began = System.nanoTime();
            var started = clusters.stream().map(site::start).toList();
            var ends =
                    started.stream().map(run -> site.result(run, MINUTES * 60)).toList();
            var installMs = (System.nanoTime() - began) / 1_000_000;
            assertThat(ends).extracting(RunStatus::state).containsOnly(RunState.DONE);
            var runs = started.stream().flatMap(run -> parts(site, run)).toList();
            return new Figures(
                    what,
                    hosts,
                    planMs,
                    installMs,
                    processorMs(worker) - before,
                    processorMs(server) - serverBefore,
                    peakKb(worker),
                    runs.stream().mapToLong(run -> info(site, run, true)).sum(),
                    runs.stream().mapToLong(run -> info(site, run, false)).sum(),
                    runs.stream().mapToLong(run -> again(site, run)).sum());
        }
    }

    /** Returns all executions of a run, because a long run continues as new. */
    private static Stream<WorkflowExecution> parts(Site site, WorkflowExecution last) {
        return site.client()
                .listExecutions("WorkflowId = '" + last.getWorkflowId() + "'")
                .map(WorkflowExecutionMetadata::getExecution);
    }

    private static long info(Site site, WorkflowExecution run, boolean events) {
        var info = site.client()
                .getWorkflowServiceStubs()
                .blockingStub()
                .describeWorkflowExecution(DescribeWorkflowExecutionRequest.newBuilder()
                        .setNamespace("default")
                        .setExecution(run)
                        .build())
                .getWorkflowExecutionInfo();
        return events ? info.getHistoryLength() : info.getHistorySizeBytes();
    }

    private static long again(Site site, WorkflowExecution run) {
        return site.client().fetchHistory(run.getWorkflowId(), run.getRunId()).getEvents().stream()
                .filter(event -> event.getEventType() == EventType.EVENT_TYPE_ACTIVITY_TASK_STARTED)
                .mapToLong(
                        event -> event.getActivityTaskStartedEventAttributes().getAttempt() - 1)
                .sum();
    }

    private static long server() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("/temporal"))
                .findFirst()
                .orElseThrow()
                .pid();
    }

    private static long processorMs(long process) {
        return ProcessHandle.of(process)
                .flatMap(handle -> handle.info().totalCpuDuration())
                .orElseThrow()
                .toMillis();
    }

    private static long peakKb(long process) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/proc", String.valueOf(process), "status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
    }

    private static void keep(String name, List<Figures> all) throws IOException {
        var table = new StringBuilder(Figures.HEAD);
        all.forEach(figures -> table.append(figures.row()));
        Files.createDirectories(RESULTS);
        Files.writeString(RESULTS.resolve(name), table);
        System.out.println(table);
    }
}
