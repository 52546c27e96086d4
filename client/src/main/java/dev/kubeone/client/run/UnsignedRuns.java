package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.workflows.trust.LateSignatures;
import dev.kubeone.workflows.trust.RunStart;
import java.util.List;

/** Open runs that were started without a signature. Workers that check signatures refuse their steps. */
public record UnsignedRuns(Server server) {
    /**
     * Returns the unsigned runs, sorted by cluster.
     *
     * @param cluster "" for all clusters
     */
    public List<RunDescription> list(String cluster) {
        var runs = cluster.isEmpty()
                ? new RunCatalogue(server).clusters().stream()
                : new Runs(server).describeLatest(cluster).map(RunDescription::of).stream();
        return runs.filter(this::contains).toList();
    }

    public boolean contains(RunDescription run) {
        return run.state().open() && new LateSignatures(server.client()).unsigned(run.workflowId(), run.runId());
    }

    /** Returns the start event of the run. Its memo and summary are unverified. */
    public RunStart start(RunDescription run) {
        return RunStart.read(server.client(), run.workflowId(), run.runId());
    }

    /** @throws dev.kubeone.model.failure.OperatorException if no worker responds, or it rejects this user's key */
    public Answer sign(RunDescription run, String who) {
        return new Runs(server)
                .decisions(run.reference())
                .decide(LateSignatures.UPDATE, new DecisionRequest("", who, ""));
    }
}
