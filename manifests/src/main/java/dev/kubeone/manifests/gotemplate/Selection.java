package dev.kubeone.manifests.gotemplate;

import dev.kubeone.catalog.templates.GoLiterals;
import dev.kubeone.manifests.gotemplate.Syntax.Operand;
import dev.kubeone.manifests.schema.Suggestions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Selects fields, map entries and the results of methods, and reports those that do not exist.
 *
 * @param modifiesMaps whether the template may change the entries of maps
 */
record Selection(Notes notes, PlainData plain, boolean modifiesMaps) {

    /** @param certain whether the operand is evaluated in every rendering */
    Possible fields(Operand operand, Possible base, boolean certain) {
        var value = base;
        var ofAbsent = false;
        for (var field : operand.fields()) {
            var receiver = field.start() == operand.start() ? "." : notes.source(operand.start(), field.start());
            if (certain && value.exact().equals(Optional.of(Go.Marker.NIL))) {
                notes.problem(
                        operand.start(),
                        notes.source(operand) + " cannot be evaluated because " + receiver + " is not set",
                        "Enclose it in {{ if " + receiver + " }}");
            }
            ofAbsent |= isAbsent(value);
            method(value, field)
                    .ifPresent(method -> notes.replace(
                            operand.start(), field.end(), method.expression().replace("%s", receiver)));
            value = member(value, field.text().substring(1), operand.start(), field.end());
        }
        // The engine has an empty map in place of an absent struct.
        if (isAbsent(value) && !operand.fields().isEmpty()) {
            notes.replace(operand, GoLiterals.NIL);
        } else if (ofAbsent) {
            value.exact()
                    .filter(exact -> !(exact instanceof Go.Callable))
                    .ifPresent(exact -> notes.replace(operand, GoLiterals.of(plain.value(exact))));
        }
        return value;
    }

    private static boolean isAbsent(Possible value) {
        return value.exact().orElse("") instanceof Go.Struct struct && struct.absent();
    }

    private static Optional<Go.Method> method(Possible receiver, Token field) {
        return receiver.values().stream()
                .flatMap(value -> value instanceof Go.Named named
                        ? Stream.ofNullable(named.methods().get(field.text().substring(1)))
                        : Stream.empty())
                .findFirst();
    }

    /** Selects a member from each possible value. The offsets are those of the expression to name in a problem. */
    Possible member(Possible receiver, String name, int start, int end) {
        var found = receiver.values().stream()
                .flatMap(value -> member(value, name).stream())
                .toList();
        var typed = receiver.values().stream().filter(value -> !names(value).isEmpty() || value instanceof Go.Struct);
        if (found.isEmpty()) {
            typed.findFirst()
                    .ifPresent(value -> notes.problem(
                            start,
                            notes.source(start, end) + " does not exist",
                            Suggestions.to(name, names(value))
                                    .map(Suggestions::didYouMean)
                                    .orElse(
                                            names(value).isEmpty()
                                                    ? ""
                                                    : "Use one of " + String.join(", ", names(value)))));
            return Possible.ANY;
        }
        var result = Possible.anyOf(found);
        var modifiable = modifiesMaps && result.values().stream().anyMatch(Map.class::isInstance);
        return offered(receiver.open() || modifiable ? result.opened() : result, start, end);
    }

    /** Reports values that may not be used at all. */
    Possible offered(Possible possible, int start, int end) {
        for (var value : possible.values()) {
            if (value instanceof Go.Unavailable unavailable && unavailable.standIn() == Go.Marker.UNKNOWN) {
                notes.unavailable(start, end, unavailable);
                return Possible.ANY;
            }
        }
        return possible;
    }

    private static Optional<Possible> member(Object value, String name) {
        if (value instanceof Possible.Built built) {
            return Optional.of(built.entries().getOrDefault(name, Possible.ANY));
        }
        if (value instanceof Map<?, ?> map) {
            return Optional.of(Possible.of(Objects.requireNonNullElse(map.get(name), Go.Marker.NIL)));
        }
        return Optional.ofNullable(members(value).get(name))
                .map(member -> Possible.of(member instanceof Go.Method method ? method.result() : member));
    }

    private static Set<String> names(Object value) {
        var names = new TreeMap<String, Object>(members(value));
        names.values().removeIf(member -> member instanceof Go.Unavailable gap && gap.standIn() == Go.Marker.UNKNOWN);
        return names.keySet();
    }

    private static Map<String, ?> members(Object value) {
        if (value instanceof Go.Struct struct) {
            return struct.members();
        }
        if (value instanceof Go.Named named) {
            return named.methods();
        }
        return value instanceof Go.ClosedMap closed ? closed.entries() : Map.of();
    }
}
