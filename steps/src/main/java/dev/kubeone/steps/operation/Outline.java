package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import java.util.List;

/** The non-empty stages, the up-to-date steps, the unfixed findings, and the batch settings for workers. */
public record Outline(List<Stage> stages, List<Plan.Kept> kept, List<Finding> findings, BatchPolicy batchPolicy) {
    public static final Outline EMPTY = new Outline(List.of(), List.of(), List.of(), BatchPolicy.NONE);

    public Outline {
        stages = List.copyOf(stages);
        kept = List.copyOf(kept);
        findings = List.copyOf(findings);
    }
}
