package dev.kubeone.activities.record;

import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.Requester;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.steps.backup.BackupRecipients;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.ManifestDigest;
import dev.kubeone.steps.record.ObservedRecord;
import dev.kubeone.steps.record.SharedDigest;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.record.SupersededManifest;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds what the worker knows about a cluster to the view from which a run is planned. */
public record RecordInspection(KnownClusters clusters, OpenRuns runs, Secrets secrets, BackupStore backups) {
    private static final Logger LOG = LoggerFactory.getLogger(RecordInspection.class);

    /** Returns the hosts that the worker knows for the cluster, and that the manifest lacks. */
    public FormerHosts formerHosts(KubeOneCluster manifest) {
        return clusters.findIfAvailable(manifest.name()).formerHosts(manifest);
    }

    /** A schedule whose manifest is not the applied one gets a view in which it fixes nothing. */
    public ClusterView addedTo(ClusterView view, RunKind kind, Requester requester) {
        var standing = standing(view, kind, requester);
        var inspected = withRecipients(view.inspecting(standing), standing);
        return SupersededManifest.of(inspected)
                        .filter(SupersededManifest::isOutdatedSchedule)
                        .isPresent()
                ? inspected.fixing(Set.of())
                : inspected;
    }

    /** A store that is unavailable must not delay the plan, and stores no backup. */
    private ClusterView withRecipients(ClusterView view, Standing standing) {
        var recorded = new ObservedRecord(view)
                .record()
                .filter(record -> !record.recipients().isEmpty());
        if (recorded.isPresent() || !standing.unreadable().isEmpty()) {
            return view;
        }
        var copied = Stream.ofNullable(standing.known().record()).flatMap(copy -> copy.recipients().stream());
        try {
            var stored = backups.recipients(view.manifest().name());
            return view.inspecting(new BackupRecipients(
                    Stream.concat(copied, stored.stream()).distinct().toList()));
        } catch (OperatorException e) {
            LOG.warn("planning without the stored recipients of backups: {}", e.getMessage());
            return view.inspecting(new BackupRecipients(copied.toList()));
        }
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
