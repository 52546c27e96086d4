package dev.kubeone.client.local;

import com.google.protobuf.Duration;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.namespace.v1.NamespaceConfig;
import io.temporal.api.workflowservice.v1.DeleteWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.UpdateNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The retention policy for finished runs on the local server. Temporal supports only time-based retention, but the
 * newest runs of each cluster must be kept regardless of age. The server is therefore configured to keep everything,
 * and this class deletes runs that exceed both limits.
 *
 * @param days the number of days for which all runs are kept
 * @param runs the number of runs kept per cluster regardless of age
 */
public record LocalRetention(int days, int runs) {
    /** The documented default. */
    static final LocalRetention USUAL = new LocalRetention(90, 1000);

    private static final long FOR_GOOD_SECONDS =
            java.time.Duration.ofDays(36_500).toSeconds();

    /**
     * Limits deletions to keep commands fast. Exceeds the number of runs that a one-minute schedule creates per day.
     */
    private static final int AT_ONCE = 5_000;

    /** Configures the server to keep all runs. Idempotent. */
    public void keepAll(WorkflowClient client) {
        var namespace = client.getOptions().getNamespace();
        var stub = client.getWorkflowServiceStubs().blockingStub();
        var kept = stub.describeNamespace(DescribeNamespaceRequest.newBuilder()
                        .setNamespace(namespace)
                        .build())
                .getConfig()
                .getWorkflowExecutionRetentionTtl()
                .getSeconds();
        if (kept < FOR_GOOD_SECONDS) {
            stub.updateNamespace(UpdateNamespaceRequest.newBuilder()
                    .setNamespace(namespace)
                    .setConfig(NamespaceConfig.newBuilder()
                            .setWorkflowExecutionRetentionTtl(
                                    Duration.newBuilder().setSeconds(FOR_GOOD_SECONDS)))
                    .build());
        }
    }

    /** Deletes expired runs that are not among the newest of their cluster and returns the number deleted. */
    public int prune(WorkflowClient client, Instant now) {
        var oldest = now.minus(days, ChronoUnit.DAYS);
        var seen = new HashMap<String, Integer>();
        var old = closed(client)
                .filter(run -> !amongTheNewest(run, seen))
                .filter(run -> run.getCloseTime().isBefore(oldest))
                .limit(AT_ONCE)
                .toList();
        old.forEach(run -> delete(client, run.getExecution()));
        return old.size();
    }

    private boolean amongTheNewest(WorkflowExecutionMetadata run, Map<String, Integer> seen) {
        var id = run.getExecution().getWorkflowId();
        return id.startsWith(Names.clusterWorkflow("")) && seen.merge(id, 1, Integer::sum) <= runs;
    }

    /** Lists closed runs, newest first. */
    private static Stream<WorkflowExecutionMetadata> closed(WorkflowClient client) {
        return client.listExecutions("ExecutionStatus != 'Running'");
    }

    private static void delete(WorkflowClient client, WorkflowExecution run) {
        client.getWorkflowServiceStubs()
                .blockingStub()
                .deleteWorkflowExecution(DeleteWorkflowExecutionRequest.newBuilder()
                        .setNamespace(client.getOptions().getNamespace())
                        .setWorkflowExecution(run)
                        .build());
    }
}
