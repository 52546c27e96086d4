package dev.kubeone.steps.addons;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;
import java.util.stream.Stream;

/** Exposes a catalog component as a feature. */
public final class EmbeddedComponent extends Feature {
    private final Component component;

    private EmbeddedComponent(Component component) {
        super(component.name(), DriftKind.addons, component.gives());
        this.component = component;
    }

    public static Stream<Feature> all() {
        return ComponentCatalog.bundled().components().stream().map(EmbeddedComponent::new);
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new ApplyComponent(component));
    }
}
