package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;
import java.util.TreeMap;

/**
 * The input for each run that a schedule starts.
 *
 * @param run the run request, which is auto-approved because it is unattended
 * @param summary the description shown in lists
 */
public record ScheduledRequest(RunRequest run, String summary) implements ManifestRequest {
    /** Whether a firing also patches the hosts; see {@code RunKind.PatchOptions}. */
    public boolean patches() {
        return run.options().own().containsKey("patch");
    }

    /** Returns the request with which a firing patches the hosts. Workflow code calls this, so it uses no reflection. */
    public RunRequest patch(long firedAtMs) {
        var own = new TreeMap<>(run.options().own());
        own.put("requestedAtMs", firedAtMs);
        return run.with(RunOptionsBuilder.builder(RunOptions.NONE).own(own).build());
    }

    @Override
    public KubeOneCluster manifest() {
        return run.manifest();
    }
}
