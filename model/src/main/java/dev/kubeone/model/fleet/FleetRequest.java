package dev.kubeone.model.fleet;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import java.util.List;

/**
 * The input of a rollout.
 *
 * @param site the site of the workers that coordinate it, or ""
 * @param kind the kind of every cluster's run, which also gets the options
 * @param autoApprove whether the plans need no approval; waves that ask for one still do
 */
public record FleetRequest(
        String name,
        String site,
        RunKind kind,
        RunOptions options,
        boolean planOnly,
        boolean autoApprove,
        String requestedBy,
        List<Wave<Cluster>> waves) {
    /** The most that the steps of one host add to the result of a run, which is in an upgrade over four minor releases. */
    public static final long RESULT_BYTES_PER_HOST = 8_000;

    public FleetRequest {
        waves = List.copyOf(waves);
    }

    /** A manifest with its files, sealed for the workers of its site. */
    public record Cluster(KubeOneCluster manifest, FileBundle files) {}

    public List<Cluster> clusters() {
        return waves.stream().flatMap(wave -> wave.clusters().stream()).toList();
    }

    /** Returns the request of a cluster's run. */
    public RunRequest run(Cluster cluster, boolean onlyPlans) {
        return new RunRequest(
                cluster.manifest(),
                cluster.files(),
                !onlyPlans,
                onlyPlans,
                "fleet " + name + " of " + requestedBy,
                options);
    }
}
