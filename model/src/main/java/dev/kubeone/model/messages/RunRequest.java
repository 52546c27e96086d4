package dev.kubeone.model.messages;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;
import dev.kubeone.model.secret.SudoPasswords;
import org.jspecify.annotations.Nullable;

/**
 * The input that starts a run.
 *
 * @param manifest the desired state; contains secret references but never secret values
 * @param files the local files that the worker needs
 * @param autoApprove whether the plan runs without approval
 * @param planOnly whether the run stops after planning
 * @param requestedBy user@machine
 * @param options options specific to the kind of run
 * @param carried the state carried across continue-as-new; null for a new run
 */
public record RunRequest(
        KubeOneCluster manifest,
        FileBundle files,
        boolean autoApprove,
        boolean planOnly,
        String requestedBy,
        RunOptions options,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CarriedRun carried)
        implements ManifestRequest {

    /** Creates the request for a new run. */
    public RunRequest(
            KubeOneCluster manifest,
            FileBundle files,
            boolean autoApprove,
            boolean planOnly,
            String requestedBy,
            RunOptions options) {
        this(manifest, files, autoApprove, planOnly, requestedBy, options, null);
    }

    /** Returns a copy with different options. */
    public RunRequest with(RunOptions other) {
        return new RunRequest(manifest, files, autoApprove, planOnly, requestedBy, other, carried);
    }

    /** Returns a copy that resumes from the given state. */
    public RunRequest from(@Nullable CarriedRun now) {
        return new RunRequest(manifest, files, autoApprove, planOnly, requestedBy, options, now);
    }

    /** Returns the request as it is kept after its run. */
    public RunRequest withoutPromptedPassword() {
        return new RunRequest(
                SudoPasswords.withoutPrompted(manifest), files, autoApprove, planOnly, requestedBy, options, carried);
    }
}
