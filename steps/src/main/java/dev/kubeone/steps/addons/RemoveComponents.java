package dev.kubeone.steps.addons;

import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Prunes components and addons that were removed from the manifest, kept objects that {@code addons.deleteData} names, and
 * objects whose pruning {@link ApplyAddons} deferred.
 */
@Does("remove components that are no longer in the manifest")
public final class RemoveComponents implements ClusterStep<RemoveComponents.Inputs> {

    /**
     * The step's inputs.
     *
     * @param components names of the components and addons to remove
     * @param leftovers single objects to prune
     * @param deleteData objects that the plan deletes with their user data
     */
    public record Inputs(
            List<String> components, Optional<List<String>> leftovers, Optional<List<String>> deleteData) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var removed = PlannedPruning.removedSets(view);
        var single = single(view);
        var pruning = PlannedPruning.of(view, single.or(leftover -> removed.contains(leftover.owner())));
        var differences = Stream.concat(
                        removed.stream().map(name -> Difference.unwanted("component " + name)),
                        pruning.differences().stream())
                .toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, differences)
                        .title(removed.isEmpty() ? "prune objects that were removed from the manifest" : title())
                        .inputs(new Inputs(
                                removed, PlannedPruning.of(view, single).objects(), pruning.deleteData()))
                        .timeoutSeconds(300)
                        .attempts(6)
                        .skippable()
                        .planned();
    }

    private static Predicate<Leftover> single(ClusterView view) {
        var deferred = PlannedPruning.deferred(view);
        return leftover -> leftover.owner().isEmpty()
                || (deferred
                        && view.components().stream()
                                .anyMatch(set -> set.own() && set.name().equals(leftover.owner())));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var pruned = api.sets()
                    .prune(
                            inputs.components(),
                            PlannedPruning.set(inputs.leftovers()),
                            PlannedPruning.set(inputs.deleteData()));
            inputs.components().forEach(api.applied()::remove);
            return new StepResult(
                    !pruned.equals(Pruned.NOTHING),
                    Count.of(pruned.deleted(), "object") + " removed" + pruned.keptSuffix(),
                    0);
        }
    }
}
