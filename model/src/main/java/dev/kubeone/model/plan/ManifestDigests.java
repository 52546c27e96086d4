package dev.kubeone.model.plan;

import java.util.Optional;

/**
 * Identifies the manifest of a plan, and the one with which a run last changed the cluster. The latter is stored in the cluster, so
 * it does not depend on which Temporal server had that run, or for how long it keeps histories.
 *
 * @param wanted the digest of the plan's manifest with its files
 * @param applied the recorded digest, {@link #UNRECORDED} or {@link #NO_API}
 */
public record ManifestDigests(String wanted, String applied) {
    public static final String UNRECORDED = "unrecorded";
    public static final String NO_API = "";

    /** Whether a run that changes the cluster can and must record its manifest. */
    public boolean needRecording() {
        return !applied.equals(NO_API) && !applied.equals(wanted);
    }

    /**
     * Returns what has made an approval of the wanted manifest obsolete.
     *
     * @param then the value of {@link #applied} at the time of the approval
     */
    public Optional<String> changeSince(String then) {
        if (applied.equals(then) || applied.equals(wanted)) {
            return Optional.empty();
        }
        if (then.equals(NO_API)) {
            return Optional.of("the cluster was created or started after the rollout had planned it");
        }
        return Optional.of(
                applied.equals(NO_API)
                        ? "the cluster was removed or stopped after the rollout had planned it"
                        : "another manifest was applied after the rollout had planned the cluster; this plan replaces it");
    }
}
