package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/** The ordered steps of an operation. */
public interface Sequence {

    /** Every step that the sequence may plan. */
    Stream<Step<?>> steps();

    /** Returns the stages with the needed steps, and the steps that are up to date. Has no side effects. */
    Outline outline(ClusterView view);

    /** The non-empty stages, the up-to-date steps, the unfixed findings, and the batch settings for workers. */
    record Outline(List<Stage> stages, List<Plan.Kept> kept, List<Finding> findings, BatchPolicy batchPolicy) {
        public static final Outline EMPTY = new Outline(List.of(), List.of(), List.of(), BatchPolicy.NONE);

        public Outline {
            stages = List.copyOf(stages);
            kept = List.copyOf(kept);
            findings = List.copyOf(findings);
        }
    }
}
