package dev.kubeone.steps.record;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.Requester;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.steps.plan.ClusterView;
import java.util.Optional;

/**
 * What a worker adds to the hosts' facts when it plans for a run. Without it, a plan ignores the record and the lock.
 *
 * @param digest the {@link SharedDigest} of the run's manifest
 * @param known {@link KnownCluster#NONE} if the worker does not know the name
 * @param keepsManifest whether the worker has this very manifest, including its logins and secrets
 * @param unreadable why the worker's store could not be read, or ""
 * @param holderFinished whether this Temporal server knows the run that has the lock, and that run is closed
 */
public record Standing(
        RunKind kind,
        Requester requester,
        String digest,
        KnownCluster known,
        boolean keepsManifest,
        String unreadable,
        boolean holderFinished) {
    public static Optional<Standing> of(ClusterView view) {
        return view.inspected(Standing.class);
    }

    public Optional<String> note() {
        return Optional.of(unreadable)
                .filter(why -> !why.isEmpty())
                .map(why -> "could not compare the cluster's ID with the one that this worker knows: " + why);
    }
}
