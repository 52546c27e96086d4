package dev.kubeone.client.local;

import com.google.protobuf.Duration;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.history.RunListing;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.namespace.v1.NamespaceConfig;
import io.temporal.api.workflowservice.v1.DeleteWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.UpdateNamespaceRequest;
import io.temporal.client.WorkflowClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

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

    private static final String CLOSED = "ExecutionStatus != 'Running'";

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
        var newer = new HashMap<String, Long>();
        var old = RunListing.of(client, CLOSED + " AND CloseTime < '" + oldest + "'")
                .filter(run -> !amongTheNewest(client, run.getExecution().getWorkflowId(), oldest, newer))
                .limit(AT_ONCE)
                .toList();
        old.forEach(run -> delete(client, run.getExecution()));
        return old.size();
    }

    /** @param newer for each cluster, the number of its runs so far. Those that have not expired are only counted. */
    private boolean amongTheNewest(WorkflowClient client, String id, Instant oldest, Map<String, Long> newer) {
        if (!id.startsWith(Names.clusterWorkflow(""))) {
            return false;
        }
        var unexpired = CLOSED + " AND WorkflowId = " + RunListing.quoted(id) + " AND CloseTime >= '" + oldest + "'";
        newer.computeIfAbsent(id, any -> client.countWorkflows(unexpired).getCount());
        return newer.merge(id, 1L, Long::sum) <= runs;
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
