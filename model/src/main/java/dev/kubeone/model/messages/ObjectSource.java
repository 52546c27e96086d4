package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.PlannedStep;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * The inputs from which a step renders Kubernetes objects. A plan contains only the objects' keys and digest, so the
 * worker renders the objects again and compares them.
 *
 * @param files the addons directory, template secrets and provider credentials, each only if the step needs it; never
 *     null
 */
public record ObjectSource(KubeOneCluster manifest, FileBundle files) {
    /** The input that lists the object keys. Steps with this input need a source. */
    public static final String OBJECTS = "OBJECTS";

    /** The input with the digest of the addons directory, if the objects are rendered from it. */
    public static final String FOLDER = "FOLDER";

    /** The input with the digest of the objects. Older plans store the digest of the addons directory here. */
    public static final String DIGEST = "DIGEST";

    /** The input that marks steps whose objects depend on the provider's credentials or configuration. */
    public static final String CLOUD = "CLOUD";

    /** The input that marks steps which archive the manifest with all its files. */
    public static final String PROJECT = "PROJECT";

    /**
     * Returns only what the step needs, because every input is stored in the history. Returns null if it needs nothing.
     */
    public static @Nullable ObjectSource of(PlannedStep step, KubeOneCluster manifest, @Nullable FileBundle files) {
        if (step.inputs().containsKey(PROJECT)) {
            return new ObjectSource(
                    manifest, files == null ? FileBundle.EMPTY : files.withCredentials(Collections.emptyMap()));
        }
        if (!step.inputs().containsKey(OBJECTS)) {
            return null;
        }
        if (files == null) {
            return new ObjectSource(manifest, FileBundle.EMPTY);
        }
        var folder = files.sha256()
                .equals(step.inputs().getOrDefault(FOLDER, step.inputs().get(DIGEST)));
        var given = files.ofObjects(folder);
        return new ObjectSource(
                manifest, step.inputs().containsKey(CLOUD) ? given.withCredentials(files.credentials()) : given);
    }
}
