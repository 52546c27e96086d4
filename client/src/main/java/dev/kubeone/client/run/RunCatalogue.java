package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.contract.Names;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** Lists the runs for this client's kind of hosts from the server's visibility store. */
public record RunCatalogue(Server server) {
    private static final Comparator<RunDescription> NEWEST_FIRST =
            Comparator.comparingLong(RunDescription::startedAtMs).reversed().thenComparing(RunDescription::runId);

    /** Lists a run that continued as new only once. */
    private static final String LAST_PARTS = "ExecutionStatus != 'ContinuedAsNew'";

    /** Returns the latest run of each cluster, sorted by cluster name. */
    public List<RunDescription> clusters() {
        var latest = new LinkedHashMap<String, RunDescription>();
        query("WorkflowId STARTS_WITH '" + Names.clusterWorkflow("") + "'")
                .forEach(run -> latest.putIfAbsent(run.cluster(), run));
        return latest.values().stream()
                .sorted(Comparator.comparing(RunDescription::cluster))
                .toList();
    }

    /** Returns the retained runs of a cluster, newest first. */
    public List<RunDescription> runsOf(String cluster) {
        return query("WorkflowId = '" + Names.clusterWorkflow(cluster) + "'").toList();
    }

    private Stream<RunDescription> query(String query) {
        if (!server.complete()) {
            throw FailureKind.USAGE.error(
                    "list runs",
                    server.address(),
                    "the in-process test server cannot list runs",
                    "specify the cluster (kubeone-client status CLUSTER), or use a real Temporal server");
        }
        return server.client()
                .listExecutions(query + " AND " + LAST_PARTS)
                .filter(run -> server.sameHosts(run.getTaskQueue()))
                .map(RunDescription::of)
                .sorted(NEWEST_FIRST);
    }
}
