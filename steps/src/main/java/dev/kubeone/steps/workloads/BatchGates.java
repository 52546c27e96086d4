package dev.kubeone.steps.workloads;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.stream.Stream;

/** The gates between the batches of a rollout. */
public final class BatchGates {
    private final CheckWorkloads workloads = new CheckWorkloads();
    private final CheckHttp http = new CheckHttp();
    private final CheckJob job = new CheckJob();

    /** The manifest's gates. One that already fails before a rollout cannot validate it. */
    public List<PlannedStep> before(ClusterView view) {
        return ofManifest(view, "before").toList();
    }

    /**
     * The built-in gate runs first, because unavailable workloads would also fail the manifest's gates.
     *
     * @param work "batch", or a host's name
     */
    public List<PlannedStep> after(ClusterView view, String work) {
        return Stream.concat(workloads.planned(view, work).stream(), ofManifest(view, work))
                .toList();
    }

    private Stream<PlannedStep> ofManifest(ClusterView view, String at) {
        return Stream.concat(http.planned(view, at), job.planned(view, at));
    }
}
