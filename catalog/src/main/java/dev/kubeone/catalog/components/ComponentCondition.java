package dev.kubeone.catalog.components;

import java.util.Arrays;
import java.util.List;

/**
 * A condition that the manifest must meet for a component to be enabled.
 *
 * @param field the path of a manifest field or block
 * @param holds true if the field must be true or present, false if it must not
 */
public record ComponentCondition(String field, boolean holds) {
    private static final String NOT = "not ";

    /** Parses an expression such as {@code cloudProvider.aws and not cloudProvider.disableBundledCSIDrivers}. */
    static List<ComponentCondition> all(String text) {
        return Arrays.stream(text.split(" and ", -1))
                .map(ComponentCondition::of)
                .toList();
    }

    private static ComponentCondition of(String term) {
        return term.startsWith(NOT)
                ? new ComponentCondition(term.substring(NOT.length()), false)
                : new ComponentCondition(term, true);
    }
}
