package dev.kubeone.manifests.gotemplate;

import dev.kubeone.manifests.gotemplate.Syntax.Operand;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an expression may evaluate to.
 *
 * @param open whether other values are possible too
 * @param sources the operands from which the value comes unchanged
 */
record Possible(List<Object> values, boolean open, List<Source> sources) {
    static final Possible ANY = new Possible(List.of(), true, List.of());

    /** An operand and its own value. */
    record Source(Operand operand, Possible value) {}

    static Possible of(Object value) {
        return among(List.of(value), false);
    }

    static Possible among(Collection<?> values, boolean open) {
        var known = values.stream()
                .<Object>map(each -> each)
                .filter(each -> each != Go.Marker.UNKNOWN)
                .toList();
        return new Possible(known, open || known.size() < values.size(), List.of());
    }

    static Possible anyOf(List<Possible> all) {
        return new Possible(
                all.stream().flatMap(each -> each.values.stream()).toList(),
                all.stream().anyMatch(Possible::open),
                all.stream().flatMap(each -> each.sources.stream()).toList());
    }

    /** The value, if there is only one. */
    Optional<Object> exact() {
        return !open && values.size() == 1 ? Optional.of(values.get(0)) : Optional.empty();
    }

    /** The value without its Go type, if it is known and a scalar or nil. */
    Optional<Object> scalar() {
        return exact().map(Go::bare)
                .map(value -> value instanceof Integer number ? (Object) number.longValue() : value)
                .filter(value -> value instanceof String
                        || value instanceof Long
                        || value instanceof Boolean
                        || value == Go.Marker.NIL);
    }

    boolean mayBe(boolean truth) {
        return open || values.stream().anyMatch(value -> Go.isTrue(value) == truth);
    }

    Possible whereTrue() {
        return new Possible(values.stream().filter(Go::isTrue).toList(), open, List.of());
    }

    Possible opened() {
        return new Possible(values, true, List.of());
    }

    Possible from(Operand operand) {
        return new Possible(values, open, List.of(new Source(operand, this)));
    }

    /** The elements of the lists and maps among the values. */
    Possible elements() {
        return anyOf(Stream.concat(values.stream().map(Possible::elementsOf), Stream.of(among(List.of(), open)))
                .toList());
    }

    private static Possible elementsOf(Object value) {
        if (value instanceof Built built) {
            return anyOf(List.copyOf(built.entries().values())).opened();
        }
        if (value instanceof Go.ClosedMap closed) {
            return among(closed.entries().values(), false);
        }
        if (value instanceof Map<?, ?> map) {
            return among(map.values(), false);
        }
        return value instanceof List<?> list ? among(list, false) : among(List.of(), value != Go.Marker.NIL);
    }

    /** A dictionary or list that the template builds. It may have more entries than these. */
    record Built(Map<String, Possible> entries) {}
}
