package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.local.LocalMode;
import dev.kubeone.client.local.LocalRetention;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests which finished runs the local server keeps, and how the commands list them. */
final class RetainedRunsIT extends LocalServerCase {
    @Test
    void finishedRunsAreKeptForMonthsAndTheNewestForever() throws Exception {
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            var client = server.client();
            var namespace = client.getWorkflowServiceStubs()
                    .blockingStub()
                    .describeNamespace(DescribeNamespaceRequest.newBuilder()
                            .setNamespace("default")
                            .build());
            assertThat(namespace.getConfig().getWorkflowExecutionRetentionTtl().getSeconds())
                    .isGreaterThan(Duration.ofDays(365).toSeconds());
            for (var id : List.of("cluster/prod", "cluster/prod", "cluster/prod", "cluster/test", "plan/prod/1")) {
                var stub = client.newUntypedWorkflowStub(
                        "WorkerKeyWorkflow",
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(id)
                                .setTaskQueue("nobody")
                                .build());
                stub.start();
                stub.terminate("it has ended");
            }
            awaitClosed(client, 5);
            var retention = new LocalRetention(90, 2);

            assertThat(retention.prune(client, Instant.now())).isZero();
            assertThat(retention.prune(client, Instant.now().plus(Duration.ofDays(91))))
                    .isEqualTo(2);

            assertThat(awaitClosed(client, 3)).containsExactly("cluster/prod", "cluster/prod", "cluster/test");
        }
    }

    @Test
    void runsThatHaveNotExpiredCountAmongTheNewest() {
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            var client = server.client();
            addRuns(client, "prod", server.taskQueue(), 3);
            var between = Instant.now();
            addRuns(client, "prod", server.taskQueue(), 2);
            awaitClosed(client, 5);

            assertThat(new LocalRetention(90, 3).prune(client, between.plus(Duration.ofDays(90))))
                    .isEqualTo(2);
        }
    }

    @Test
    void listsFindEveryClusterBehindManyRunsOfOthers() {
        try (var server = LocalMode.of(console()).open(Purpose.LOOK)) {
            var client = server.client();
            addRuns(client, "o'ld", server.taskQueue(), 1);
            addRuns(client, "prod", server.taskQueue(), 1);
            addRuns(client, "prod", Names.SIMULATED_TASK_QUEUE, 30);
            var newest = addRuns(client, "busy", server.taskQueue(), 30);
            awaitClosed(client, 62);

            var clusters = new RunCatalogue(server).clusters();

            assertThat(clusters).extracting(RunDescription::cluster).containsExactly("busy", "o'ld", "prod");
            assertThat(clusters.get(0).runId()).isEqualTo(newest);
        }
        assertThat(history()).hasSize(20);
        assertThat(out()).contains("To list older runs, run: kubeone-client history busy --limit 0");
        assertThat(history("--limit", "3")).hasSize(3);
        assertThat(history("--limit", "0")).hasSize(30).doesNotHaveDuplicates();
        assertThat(out()).doesNotContain("older runs");
        assertThat(run("history", "busy", "--limit", "-1")).isEqualTo(2);
        assertThat(err()).contains("--limit must be 0 or more");
    }

    /** Returns the rows of the table of runs. */
    private List<String> history(String... flags) {
        forget();
        assertThat(run(Stream.concat(Stream.of("history", "busy"), Stream.of(flags))
                        .toArray(String[]::new)))
                .isZero();
        return out().lines().filter(line -> line.contains("  terminated  ")).toList();
    }

    /** Returns the ID of the last one. */
    private static String addRuns(WorkflowClient client, String cluster, String queue, int count) {
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId("cluster/" + cluster)
                .setTaskQueue(queue)
                .build();
        var last = "";
        for (var n = 0; n < count; n++) {
            var stub = client.newUntypedWorkflowStub("WorkerKeyWorkflow", options);
            last = stub.start().getRunId();
            stub.terminate("it has ended");
        }
        return last;
    }

    private static List<String> awaitClosed(WorkflowClient client, int count) {
        return Awaitility.await(count + " closed runs")
                .atMost(Duration.ofMinutes(3)) // the server deletes runs asynchronously
                .until(
                        () -> client.listExecutions("ExecutionStatus != 'Running'")
                                .map(run -> run.getExecution().getWorkflowId())
                                .sorted()
                                .toList(),
                        ids -> ids.size() == count);
    }
}
