package dev.kubeone.model.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.ManifestDigests;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a rollout keeps of a cluster's plan.
 *
 * @param action what the run does, as a verb phrase
 * @param interruptions the IDs of the steps that can interrupt a service
 * @param work the number of steps with each title, in plan order and without gates
 * @param appliedManifest the {@link ManifestDigests#applied} that the plan replaces; null if it applies no manifest
 * @param updates see {@link Plan#updates}; empty in the status of a rollout, whose size is limited
 */
public record PlanSummary(
        String hash,
        String action,
        List<String> interruptions,
        Map<String, Integer> work,
        List<String> warnings,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String appliedManifest,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> updates) {
    public PlanSummary {
        updates = List.copyOf(updates);
        interruptions = List.copyOf(interruptions);
        work = Collections.unmodifiableMap(new LinkedHashMap<>(work));
        warnings = List.copyOf(warnings);
    }

    public static PlanSummary of(Plan plan) {
        var work = new LinkedHashMap<String, Integer>();
        plan.steps().filter(step -> !step.gate()).forEach(step -> work.merge(step.title(), 1, Integer::sum));
        var warnings =
                Stream.concat(plan.warnings().stream(), plan.findings().stream().map(Finding::sentence));
        return new PlanSummary(
                plan.hash(),
                plan.action(),
                plan.interruptions().map(PlannedStep::id).toList(),
                work,
                warnings.toList(),
                plan.manifests() == null ? null : plan.manifests().applied(),
                plan.updates().toList());
    }

    public PlanSummary withoutUpdates() {
        return new PlanSummary(hash, action, interruptions, work, warnings, appliedManifest, List.of());
    }

    /** @param workflowId of a run that has only planned */
    public record Request(String workflowId) {}
}
