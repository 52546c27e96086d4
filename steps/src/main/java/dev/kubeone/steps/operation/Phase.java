package dev.kubeone.steps.operation;

import dev.kubeone.steps.plan.ClusterView;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A part of an operation, which adds stages to its outline and has no other side effects. Its factory method names it. */
@FunctionalInterface
public interface Phase {
    /**
     * @param view the cluster as the earlier phases will leave it
     * @return the cluster as this phase will leave it
     */
    ClusterView plan(ClusterView view, Release release, OutlineBuilder outline);

    /** A phase on whose effects later phases do not depend. */
    interface Stages {
        void add(ClusterView view, Release release, OutlineBuilder outline);
    }

    static Phase of(Stages stages) {
        return (view, release, outline) -> {
            stages.add(view, release, outline);
            return view;
        };
    }

    static Phase of(BiConsumer<ClusterView, OutlineBuilder> stages) {
        return of((view, release, outline) -> stages.accept(view, outline));
    }

    /** A phase without stages, which changes what the following ones see. */
    static Phase viewing(UnaryOperator<ClusterView> next) {
        return (view, release, outline) -> next.apply(view);
    }

    static Phase group(Phase... phases) {
        return (view, release, outline) -> {
            var predicted = view;
            for (var phase : phases) {
                predicted = phase.plan(predicted, release, outline);
            }
            return predicted;
        };
    }

    static Phase either(Predicate<ClusterView> condition, Phase then, Phase otherwise) {
        return (view, release, outline) -> (condition.test(view) ? then : otherwise).plan(view, release, outline);
    }

    default Phase when(Predicate<ClusterView> condition) {
        return either(condition, this, group());
    }

    /** Allows steps that are already in the plan, where they then stay. In any other phase, a repetition is an error. */
    default Phase sharingSteps() {
        return (view, release, outline) -> plan(view, release, outline.sharingSteps());
    }

    /** Hides the hosts that have yet to join from this phase. */
    default Phase onNodes() {
        return (view, release, outline) ->
                view.seeing(plan(view.nodes(), release, outline).facts());
    }

    /** Plans a whole run. */
    default Outline outline(ClusterView observed) {
        var outline = new OutlineBuilder(observed, false, new OutlineBuilder.Draft());
        plan(observed, Release.of(observed), outline);
        return outline.build();
    }
}
