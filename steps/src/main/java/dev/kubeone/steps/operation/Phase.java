package dev.kubeone.steps.operation;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A named part of an operation.
 *
 * @param steps all that it may plan; workers find the steps of a plan among those of all phases
 * @param shared the steps that may already be in the plan, where they then stay. Any other repetition is an error.
 */
public record Phase(String name, List<Step<?>> steps, List<Step<?>> shared, Planning planning) {

    /** Adds a phase's stages. Has no other side effects. */
    public interface Planning {
        /**
         * @param view the cluster as the earlier phases will leave it
         * @return the cluster as this phase will leave it
         */
        ClusterView plan(ClusterView view, Release release, OutlineBuilder outline);
    }

    /** Like {@link Planning}, if later phases do not depend on the effects. */
    public interface Stages {
        void add(ClusterView view, Release release, OutlineBuilder outline);
    }

    public static Phase of(String name, List<? extends Step<?>> steps, Stages stages) {
        return new Phase(name, List.copyOf(steps), List.of(), (view, release, outline) -> {
            stages.add(view, release, outline);
            return view;
        });
    }

    public static Phase of(String name, List<? extends Step<?>> steps, BiConsumer<ClusterView, OutlineBuilder> stages) {
        return of(name, steps, (view, release, outline) -> stages.accept(view, outline));
    }

    /** A phase without stages, which changes what the following ones see. */
    public static Phase viewing(String name, UnaryOperator<ClusterView> next) {
        return new Phase(name, List.of(), List.of(), (view, release, outline) -> next.apply(view));
    }

    public static Phase group(String name, Phase... phases) {
        var steps = Stream.of(phases).flatMap(phase -> phase.steps.stream()).toList();
        return new Phase(name, steps, List.of(), (view, release, outline) -> {
            var predicted = view;
            for (var phase : phases) {
                predicted = phase.plan(predicted, release, outline);
            }
            return predicted;
        });
    }

    public static Phase either(Predicate<ClusterView> condition, Phase then, Phase otherwise) {
        return group(then.name + ", or " + otherwise.name, then, otherwise)
                .plannedBy((view, release, outline) ->
                        (condition.test(view) ? then : otherwise).plan(view, release, outline));
    }

    /** Declares more steps. */
    public Phase using(List<? extends Step<?>> more) {
        return new Phase(name, concat(steps, more), shared, planning);
    }

    /** Declares more steps, as {@link #shared}. */
    public Phase sharing(List<? extends Step<?>> more) {
        return new Phase(name, concat(steps, more), concat(shared, more), planning);
    }

    public Phase when(Predicate<ClusterView> condition) {
        return plannedBy(
                (view, release, outline) -> condition.test(view) ? planning.plan(view, release, outline) : view);
    }

    /** Hides the hosts that have yet to join from this phase. */
    public Phase onNodes() {
        return plannedBy((view, release, outline) ->
                view.seeing(planning.plan(view.nodes(), release, outline).facts()));
    }

    public Phase plannedBy(Planning other) {
        return new Phase(name, steps, shared, other);
    }

    public ClusterView plan(ClusterView view, Release release, OutlineBuilder outline) {
        return planning.plan(view, release, outline.of(this));
    }

    /** Plans a whole run. */
    public Outline outline(ClusterView observed) {
        var outline = new OutlineBuilder(observed, this, new OutlineBuilder.Draft());
        plan(observed, Release.of(observed), outline);
        return outline.build();
    }

    private static List<Step<?>> concat(List<Step<?>> first, List<? extends Step<?>> second) {
        return Stream.<Step<?>>concat(first.stream(), second.stream()).toList();
    }
}
