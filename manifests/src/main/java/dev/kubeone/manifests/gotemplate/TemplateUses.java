package dev.kubeone.manifests.gotemplate;

import dev.kubeone.catalog.templates.GoLiterals;
import java.util.Optional;

/** Handles the uses of a value in which its Go type matters. */
record TemplateUses(Notes notes) {

    /** The value is a condition. The engine has no pointers, so it would test the scalar. */
    void tested(Possible possible) {
        for (var source : possible.sources()) {
            if (source.value().values().stream().anyMatch(Go.Pointer.class::isInstance)) {
                notes.replace(source.operand(), "(not (kindIs \"invalid\" " + notes.source(source.operand()) + "))");
            }
        }
    }

    /** Something is computed from the value. */
    void consumed(Possible possible) {
        for (var source : possible.sources()) {
            for (var value : source.value().values()) {
                if (value instanceof Go.Unavailable unavailable) {
                    notes.unavailable(source.operand().start(), source.operand().end(), unavailable);
                }
            }
        }
    }

    /** The value is converted to text. */
    void printed(Possible possible) {
        consumed(possible);
        possible.sources().forEach(source -> source.value().exact().ifPresent(value -> printed(source, value)));
    }

    private void printed(Possible.Source source, Object value) {
        var operand = source.operand();
        if (value instanceof Go.Struct struct && struct.members().get("String") instanceof String text) {
            notes.replace(operand, GoLiterals.of(text));
        } else if (value instanceof Go.Struct
                || source.value().elements().values().stream().anyMatch(Go.Struct.class::isInstance)) {
            notes.problem(
                    operand.start(),
                    notes.source(operand) + " is a section and cannot be printed",
                    "Select one of its fields, or use toJson");
        } else if (value.equals(new Go.Pointer(Go.Marker.NIL))) {
            notes.replace(operand, "\"<nil>\"");
        }
    }

    /** The value is the output of an action. */
    void written(Possible possible) {
        printed(possible);
        if (possible.exact().equals(Optional.of(Go.Marker.NIL))) {
            possible.sources()
                    .forEach(source -> notes.warning(
                            source.operand().start(),
                            notes.source(source.operand()) + " is not set and renders as empty",
                            "Set it, or use default or required"));
        }
    }
}
