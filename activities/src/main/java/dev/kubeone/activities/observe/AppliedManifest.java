package dev.kubeone.activities.observe;

import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.plan.ManifestDigests;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.plan.ManifestDigest;
import dev.kubeone.steps.secrets.Secrets;

/** Reads and writes the cluster's record of the manifest with which it was last changed. */
final class AppliedManifest {
    /** Does not collide with any addon name. */
    private static final String KEY = "manifest.digest";

    private AppliedManifest() {}

    static Plan addedTo(Plan plan, PlanRequest request, Secrets secrets) {
        if (!request.kind().appliesManifest() && !request.kind().repairsDrift()) {
            return plan;
        }
        var api = request.facts().api();
        var applied =
                api.reachable() ? api.applied().getOrDefault(KEY, ManifestDigests.UNRECORDED) : ManifestDigests.NO_API;
        return plan.toBuilder()
                .manifests(
                        new ManifestDigests(ManifestDigest.of(request.manifest(), request.files(), secrets), applied))
                .build();
    }

    static void write(ClusterApi api, String digest) {
        api.applied().add(KEY, digest);
    }
}
