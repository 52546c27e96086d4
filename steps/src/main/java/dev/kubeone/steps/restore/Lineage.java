package dev.kubeone.steps.restore;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.steps.rotation.KeySet;
import java.util.Optional;

/**
 * How the cluster in a backup relates to the cluster now.
 *
 * @param now from the control planes; on new hosts from the newest backup, if there is a later one that can be read
 * @param continuous whether etcd still has this cluster's data, so that an object that it lacks was deleted
 * @param caRotation the files in use, if the backup contains an open CA rotation
 */
public record Lineage(Identity then, Optional<Identity> now, boolean continuous, Optional<KeySet> caRotation) {
    boolean otherCluster() {
        return then.known() && now.filter(current -> !then.sameCluster(current)).isPresent();
    }

    /** Whether the restored objects may contain other CAs than the control planes. */
    public boolean otherCas() {
        return now.filter(current -> current.cas().equals(then.cas())).isEmpty();
    }

    /** Whether the backup is known to accept a credential that the cluster no longer does. */
    boolean revoked(Credential credential) {
        return now.map(current -> current.accepted(credential))
                .filter(accepted -> !accepted.isEmpty() && !accepted.containsAll(then.accepted(credential)))
                .isPresent();
    }
}
