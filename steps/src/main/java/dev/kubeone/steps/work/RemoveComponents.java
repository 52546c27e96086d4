package dev.kubeone.steps.work;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.ObjectSet;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Components and addons whose objects the cluster has, and that its manifest wants no more. */
public final class RemoveComponents implements ClusterStep<RemoveComponents.Inputs> {

    /** What it must know: their names. */
    public record Inputs(List<String> components) {}

    @Override
    public String name() {
        return "RemoveComponents";
    }

    @Override
    public Class<Inputs> inputType() {
        return Inputs.class;
    }

    @Override
    public String title() {
        return "remove components that are not wanted any more";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var api = view.facts().api();
        if (api.components().isEmpty()) {
            return Optional.empty();
        }
        var wanted = view.components().stream().map(ObjectSet::name).collect(Collectors.toSet());
        var left =
                api.components().stream().filter(name -> !wanted.contains(name)).toList();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        var differences = left.stream()
                .flatMap(name ->
                        Stream.concat(Stream.of(Difference.unwanted("component " + name)), api.driftOf(name).stream()))
                .toList();
        return Need.of(this, differences)
                .inputs(new Inputs(left))
                .policy(300, 6, true)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var removed = 0;
            for (var name : inputs.components()) {
                removed += api.sets().remove(name);
                api.applied().remove(name);
            }
            return new StepResult(removed > 0, Count.of(removed, "object") + " removed", 0);
        }
    }
}
