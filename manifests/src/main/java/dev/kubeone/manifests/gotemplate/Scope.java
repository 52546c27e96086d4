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
record Scope(Map<String, Possible> variables, @Nullable Scope outer, boolean certain) {
    static Scope of(Possible data, boolean certain) {
        return new Scope(new HashMap<>(Map.of(".", data, "$", data)), null, certain);
    }

    Scope inner(boolean reached) {
        return new Scope(new HashMap<>(), this, certain && reached);
    }

    Optional<Possible> find(String name) {
        return Optional.ofNullable(variables.get(name)).or(() -> outer == null ? Optional.empty() : outer.find(name));
    }

    Scope declare(String name, Possible value) {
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
