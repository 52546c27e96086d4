package dev.kubeone.model.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.fields.Limit;
import dev.kubeone.model.record.RecordPlan;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a run will make, computed from the manifest and the facts.
 *
 * @param kubernetesVersion the desired version, without a leading v
 * @param hosts display names of all hosts in the manifest, control plane hosts first
 * @param stages in execution order; empty if there is nothing to do
 * @param kept items that are already up to date
 * @param blockers conditions that prevent the plan from running
 * @param warnings problems that do not prevent the plan from running
 * @param findings drift that is reported but not repaired; only present in a reconcile
 * @param hash digest of the preceding fields except the findings; plans with the same hash make the same changes
 * @param rollout how workers are batched
 * @param quarantined workers that are excluded from the start of the run, with the reason
 * @param action what the run does, as a verb phrase; not part of the hash
 * @param next commands to run after a successful run, each with an explanation; like {@code action}
 * @param manifests null unless the run brings the cluster to the state of its manifest; not part of the hash
 * @param record null in rehearsals; not part of the hash
 */
@RecordBuilder
public record Plan(
        RunKind kind,
        String cluster,
        String kubernetesVersion,
        List<String> hosts,
        List<Stage> stages,
        List<Kept> kept,
        List<Blocker> blockers,
        List<String> warnings,
        List<Finding> findings,
        String hash,
        BatchPolicy rollout,
        Map<String, Failure> quarantined,
        String action,
        List<String> next,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ManifestDigests manifests,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RecordPlan record) {
    public Plan {
        next = List.copyOf(next);
        quarantined = Map.copyOf(quarantined);
        hosts = List.copyOf(hosts);
        stages = List.copyOf(stages);
        kept = List.copyOf(kept);
        blockers = List.copyOf(blockers);
        warnings = List.copyOf(warnings);
        findings = List.copyOf(findings);
    }

    /** Returns a copy with the given hash. */
    public Plan signed(String digest) {
        return toBuilder().hash(digest).build();
    }

    /**
     * Returns a copy with the remaining batches regrouped for a new limit. The hash of the approved plan is preserved.
     *
     * @param begun the number of stages that have started
     */
    public Plan limitedTo(Limit limit, int begun) {
        var changed = rollout.limitedTo(limit);
        var all = new ArrayList<>(stages.subList(0, begun));
        all.addAll(new BatchStages(changed).recut(stages.subList(begun, stages.size())));
        return toBuilder().stages(all).rollout(changed).build();
    }

    public PlanBuilder toBuilder() {
        return PlanBuilder.builder(this);
    }

    /** All steps, in plan order. */
    public Stream<PlannedStep> steps() {
        return stages.stream().flatMap(stage -> stage.lanes().stream()).flatMap(lane -> lane.steps().stream());
    }

    /** The steps that can interrupt a service, or that belong to the drain of a node. */
    public Stream<PlannedStep> interruptions() {
        return stages.stream()
                .flatMap(stage -> stage.lanes().stream()
                        .flatMap(lane -> lane.steps().stream())
                        .filter(step -> !step.gate()
                                && (step.mayInterrupt() || stage.part().disturbs())));
    }

    public boolean nothingToDo() {
        return stages.isEmpty() && blockers.isEmpty();
    }

    /** An item on a host that already matches the manifest. */
    public record Kept(String host, String title) {}

    /** Returns the operating system updates that it installs on any host, as NAME=VERSION. */
    public Stream<String> updates() {
        return steps().filter(step -> step.name().equals("FetchUpdates"))
                .flatMap(step -> step.differences().stream())
                .map(update -> update.path() + "=" + update.should())
                .distinct();
    }
}
