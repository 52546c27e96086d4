package dev.kubeone.activities.record;

import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.Requester;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.ManifestDigest;
import dev.kubeone.steps.record.ObservedRecord;
import dev.kubeone.steps.record.SharedDigest;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.record.SupersededManifest;
import dev.kubeone.steps.secrets.Secrets;
import java.util.Set;

/** Adds what the worker knows about a cluster to the view from which a run is planned. */
public record RecordInspection(KnownClusters clusters, OpenRuns runs, Secrets secrets) {
    /** Returns the hosts that the worker knows for the cluster, and that the manifest lacks. */
    public FormerHosts formerHosts(KubeOneCluster manifest) {
        return clusters.findIfAvailable(manifest.name()).formerHosts(manifest);
    }

    /** A schedule whose manifest is not the applied one gets a view in which it fixes nothing. */
    public ClusterView addedTo(ClusterView view, RunKind kind, Requester requester) {
        var inspected = view.inspecting(standing(view, kind, requester));
        return SupersededManifest.of(inspected)
                        .filter(SupersededManifest::isOutdatedSchedule)
                        .isPresent()
                ? inspected.fixing(Set.of())
                : inspected;
    }

    private Standing standing(ClusterView view, RunKind kind, Requester requester) {
        var manifest = view.manifest();
        var digest = SharedDigest.of(manifest, view.bundle());
        var holderFinished = new ObservedRecord(view)
                .lock()
                .filter(state -> !state.released() && !state.lock().isOf(requester.run()))
                .filter(state -> runs.hasClosed(manifest.name(), state.lock().holder()))
                .isPresent();
        try {
            // Only an install depends on what the histories of an earlier release show.
            var known = kind.appliesManifest() && view.toInitialise().isPresent()
                    ? clusters.find(manifest.name())
                    : clusters.stored(manifest.name()).orElse(KnownCluster.NONE);
            var kept = known.manifest().equals(ManifestDigest.of(manifest, view.bundle(), secrets));
            return new Standing(kind, requester, digest, known, kept, "", holderFinished);
        } catch (OperatorException e) {
            return new Standing(
                    kind,
                    requester,
                    digest,
                    KnownCluster.NONE,
                    false,
                    e.failure().why(),
                    holderFinished);
        }
    }
}
