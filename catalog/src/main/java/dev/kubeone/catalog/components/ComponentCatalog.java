package dev.kubeone.catalog.components;

import java.util.List;
import java.util.Optional;

/** The components that this build brings, in the order of their names. */
public record ComponentCatalog(List<Component> components) {
    public ComponentCatalog {
        components = List.copyOf(components);
    }

    /** Those of every folder {@code catalog/components} on the class path. */
    public static ComponentCatalog bundled() {
        return Bundled.COMPONENTS;
    }

    public Optional<Component> find(String name) {
        return components.stream()
                .filter(component -> component.name().equals(name))
                .findFirst();
    }

    /** The one that a manifest's addon of this name is. */
    public Optional<Component> called(String addon) {
        return components.stream()
                .filter(component -> component.isCalled(addon))
                .findFirst();
    }

    /** Read at first use, not when the class is first named. */
    private static final class Bundled {
        static final ComponentCatalog COMPONENTS = new ComponentCatalog(ComponentDirectory.all());
    }
}
