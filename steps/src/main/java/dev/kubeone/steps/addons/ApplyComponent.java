package dev.kubeone.steps.addons;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Applies a catalog component. Each component has an instance, and any instance can run the planned step of another.
 */
@Does("apply a component")
public record ApplyComponent(Component component) implements ClusterStep<AppliedObjects.Inputs> {
    @Override
    public String title() {
        return component.title();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var name = component.name();
        return view.components().stream()
                .filter(of(name))
                .findFirst()
                .flatMap(set -> AppliedObjects.needed(this, name, name, List.of(set), view))
                .flatMap(need -> need.after(name).planned());
    }

    @Override
    public boolean wanted(ClusterView view) {
        return view.components().stream().anyMatch(of(component.name()));
    }

    /** The subject of the planned step selects the component. */
    @Override
    public StepResult run(StepContext context, AppliedObjects.Inputs inputs) {
        var name = context.input().step().subject().name();
        return AppliedObjects.apply(context, inputs, name, of(name));
    }

    private static Predicate<ObjectSet> of(String name) {
        return set -> !set.own() && set.name().equals(name);
    }
}
