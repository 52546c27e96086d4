package dev.kubeone.catalog.components;

import java.util.List;
import java.util.Optional;

/** The components bundled with this build, ordered by dependency and then by name. */
public record ComponentCatalog(List<Component> components) {
    public ComponentCatalog {
        components = List.copyOf(components);
    }

    /** Returns the components in all {@code catalog/components} directories on the class path. */
    public static ComponentCatalog bundled() {
        return Bundled.COMPONENTS;
    }

    public Optional<Component> find(String name) {
        return components.stream()
                .filter(component -> component.name().equals(name))
                .findFirst();
    }

    /** Returns the component that an addon name in a manifest refers to. */
    public Optional<Component> called(String addon) {
        return components.stream()
                .filter(component -> component.isCalled(addon))
                .findFirst();
    }

    /** Defers loading until first use. */
    private static final class Bundled {
        static final ComponentCatalog COMPONENTS = new ComponentCatalog(ComponentDirectory.all());
    }
}
