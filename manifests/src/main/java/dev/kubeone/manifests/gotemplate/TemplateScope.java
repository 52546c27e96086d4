package dev.kubeone.manifests.gotemplate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The variables at a place in a template, including the dot.
 *
 * @param certain whether every rendering reaches this place
 */
record TemplateScope(
        Map<String, Possible> variables, @Nullable TemplateScope outer, boolean certain) {
    static TemplateScope of(Possible data, boolean certain) {
        return new TemplateScope(new HashMap<>(Map.of(".", data, "$", data)), null, certain);
    }

    TemplateScope inner(boolean reached) {
        return new TemplateScope(new HashMap<>(), this, certain && reached);
    }

    Optional<Possible> find(String name) {
        return Optional.ofNullable(variables.get(name)).or(() -> outer == null ? Optional.empty() : outer.find(name));
    }

    TemplateScope declare(String name, Possible value) {
        variables.put(name, new Possible(value.values(), value.open(), List.of()));
        return this;
    }

    /** Adds to what a variable may contain, because the assignment may not be reached. */
    void assign(String name, Possible value) {
        if (variables.containsKey(name)) {
            variables.merge(
                    name,
                    value,
                    (one, other) -> Possible.anyOf(List.of(one, other)).opened());
        } else if (outer != null) {
            outer.assign(name, value);
        }
    }
}
