package dev.kubeone.manifests.schema;

import java.util.Map;

/** The values of a shape's fields, with defaults applied. */
public final class Values {
    private final Map<String, Object> values;
    private final Map<String, ?> given;

    Values(Map<String, Object> values, Map<String, ?> given) {
        this.values = values;
        this.given = given;
    }

    @SuppressWarnings("unchecked") // a shape puts under a field's name what the field's own type has read
    public <T> T get(Field<T> field) {
        if (!values.containsKey(field.name())) {
            throw new IllegalArgumentException("Not a field of this shape: " + field.name());
        }
        return (T) values.get(field.name());
    }

    /** Returns whether the document sets the field explicitly. */
    public boolean given(Field<?> field) {
        return given.containsKey(field.name());
    }
}
