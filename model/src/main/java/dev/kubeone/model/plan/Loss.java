package dev.kubeone.model.plan;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/** What a run can remove. A plan with such a loss is blocked unless the request accepts it. */
public enum Loss {
    /** Settings of the control plane, the kubelets or containerd that the manifest lacks. */
    settings,
    /** Local volumes on a host that is removed. */
    volumes,
    /** A component that is newer in the cluster than the one that the run deploys, or too old for a direct upgrade. */
    versions,
    /** What a later manifest has added, when an earlier one is applied again. */
    changes,
    /** An earlier cluster of the same name that was not reset. */
    cluster;

    /** Returns the advice for accepting this loss. */
    public String advice() {
        return "to accept the loss, add --accept-loss " + name();
    }

    /** The option of a request; see {@code RunOptions}. */
    public record Accepted(Set<Loss> acceptLoss) {
        public Accepted {
            acceptLoss = Collections.unmodifiableSet(new TreeSet<>(acceptLoss));
        }
    }
}
