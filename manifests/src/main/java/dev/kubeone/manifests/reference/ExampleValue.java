package dev.kubeone.manifests.reference;

import dev.kubeone.manifests.schema.BooleanValue;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.MultiLine;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;

/** Provides example values for manifest fields. */
final class ExampleValue {
    private ExampleValue() {}

    /** Returns the field's example, or one derived from its type or default, or "" if there is none. */
    static String of(ShapeField field) {
        if (!field.example().isEmpty()) {
            return field.example();
        }
        if (field.type() instanceof BooleanValue) {
            return String.valueOf(!Boolean.TRUE.equals(field.fallback()));
        }
        Object fallback = field.fallback();
        if (fallback instanceof String text) {
            return text.contains(": ") || text.endsWith(":") ? "\"" + text + "\"" : text;
        }
        if (fallback instanceof Number) {
            return fallback.toString();
        }
        if (field.type() instanceof Choice choice) {
            return choice.words().get(0);
        }
        boolean empty = field.type() instanceof Shape<?> shape && shape.fields().isEmpty();
        return field.type() instanceof MultiLine ? "|" : empty ? "{}" : "";
    }
}
