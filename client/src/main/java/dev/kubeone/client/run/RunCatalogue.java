package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.history.RunListing;
import io.temporal.client.WorkflowExecutionMetadata;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists the runs for this client's kind of hosts from the server's visibility store. */
public record RunCatalogue(Server server) {
    private static final int MOST_REPEATS = 20;

    /** Lists a run that continued as new only once. */
    private static final String LAST_PARTS = "ExecutionStatus != 'ContinuedAsNew'";

    /**
     * Returns the latest run of each cluster, sorted by cluster name. A schedule leaves thousands of runs, so after a series of runs
     * that add nothing, the listing starts again without their clusters.
     */
    public List<RunDescription> clusters() {
        var latest = new TreeMap<String, RunDescription>();
        var otherQueues = new TreeSet<String>();
        var repeats = 0;
        do {
            var runs = query("WorkflowId STARTS_WITH '" + Names.clusterWorkflow("") + "'"
                            + RunListing.except("WorkflowId", latest.keySet())
                            + RunListing.except("TaskQueue", otherQueues))
                    .iterator();
            for (repeats = 0; repeats < MOST_REPEATS && runs.hasNext(); ) {
                var run = runs.next();
                var added = server.sameHosts(run.getTaskQueue())
                        ? latest.putIfAbsent(run.getExecution().getWorkflowId(), RunDescription.of(run)) == null
                        : otherQueues.add(run.getTaskQueue());
                repeats = added ? 0 : repeats + 1;
            }
        } while (repeats == MOST_REPEATS);
        return List.copyOf(latest.values());
    }

    /** Returns the retained runs of a cluster, newest first. They are read as the stream is consumed. */
    public Stream<RunDescription> runsOf(String cluster) {
        return query(RunListing.ofCluster(cluster))
                .filter(run -> server.sameHosts(run.getTaskQueue()))
                .map(RunDescription::of);
    }

    private Stream<WorkflowExecutionMetadata> query(String query) {
        if (!server.complete()) {
            throw FailureKind.USAGE.error(
                    "list runs",
                    server.address(),
                    "the in-process test server cannot list runs",
                    "specify the cluster (kubeone-client status CLUSTER), or use a real Temporal server");
        }
        return RunListing.of(server.client(), query + " AND " + LAST_PARTS);
    }
}
