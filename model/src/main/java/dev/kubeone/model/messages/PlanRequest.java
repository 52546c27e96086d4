package dev.kubeone.model.messages;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.Requester;
import org.jspecify.annotations.Nullable;

/**
 * Requests a plan from the observed facts to the state in the manifest.
 *
 * @param options as in {@link RunRequest}
 * @param requester null for a plan outside a run
 */
public record PlanRequest(
        RunKind kind,
        KubeOneCluster manifest,
        FileBundle files,
        ClusterFacts facts,
        RunOptions options,
        @Nullable Requester requester) {

    /** For a plan outside a run, which ignores the cluster's record and lock. */
    public PlanRequest(
            RunKind kind, KubeOneCluster manifest, FileBundle files, ClusterFacts facts, RunOptions options) {
        this(kind, manifest, files, facts, options, null);
    }
}
