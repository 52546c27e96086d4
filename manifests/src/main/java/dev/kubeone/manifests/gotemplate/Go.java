package dev.kubeone.manifests.gotemplate;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The values of template data that have no equivalent in Java. The others are strings, numbers, booleans, lists and
 * maps. Template data never contains null.
 */
public final class Go {
    private Go() {}

    public enum Marker {
        NIL,
        /** Known only when the template is rendered. */
        UNKNOWN
    }

    /**
     * A struct or a pointer to one. It is true even if it has no fields, and selecting an unknown member is an error.
     *
     * @param members fields, and the results of methods
     * @param json supplies its JSON encoding
     * @param absent whether it counts as a nil pointer. Its members can still be selected
     */
    public record Struct(Map<String, Object> members, Supplier<String> json, boolean absent) {
        /** Returns a struct that is encoded as an empty object. */
        public static Struct of(Map<String, Object> members) {
            return new Struct(members, () -> "{}", false);
        }
    }

    /** A map with a fixed set of keys, so that any other key is a mistake. */
    public record ClosedMap(Map<String, ?> entries) {}

    /** A pointer to a scalar, which is true even if the scalar is zero. */
    public record Pointer(Object value) {}

    /** A string of a type that has methods. */
    public record Named(String value, Map<String, Method> methods) {}

    /** @param expression computes the result from the receiver, for which it has the placeholder {@code %s} */
    public record Method(String expression, Object result) {}

    /**
     * A value that is not offered.
     *
     * @param why completes a sentence that starts with the name of the value
     * @param standIn what conditions and {@code default} see; {@link Marker#UNKNOWN} to refuse those too
     */
    public record Unavailable(String why, String hint, Object standIn) {
        public static Unavailable because(String why, String hint) {
            return new Unavailable(why, hint, Marker.UNKNOWN);
        }
    }

    /**
     * A function, or a method with arguments, that the engine lacks.
     *
     * @param call replaces the name and is followed by the arguments; "" to include {@code body} instead
     * @param body a template that receives the only argument. It may contain {@link #LINE}
     * @param result computes the result from the known arguments; may return {@link Unavailable}
     */
    public record Callable(String call, String body, Function<List<Object>, Object> result) {
        /** Stands for the line of the call. */
        public static final String LINE = "@LINE@";

        public static Callable as(String call) {
            return new Callable(call, "", arguments -> Marker.UNKNOWN);
        }

        public static Callable including(String body) {
            return new Callable("", body, arguments -> Marker.UNKNOWN);
        }

        /** Returns a copy whose result for one known argument can be computed without rendering. */
        public Callable giving(Function<Object, Object> of) {
            return new Callable(call, body, all -> all.size() == 1 ? of.apply(all.get(0)) : Marker.UNKNOWN);
        }
    }

    /** Returns the value without its Go type, if it is a scalar. */
    public static Object bare(Object value) {
        if (value instanceof Pointer pointer) {
            return pointer.value();
        }
        if (value instanceof Unavailable unavailable) {
            return unavailable.standIn();
        }
        return value instanceof Named named ? named.value() : value;
    }

    /** Whether {@code if} takes its first branch. */
    public static boolean isTrue(Object typed) {
        if (typed instanceof Pointer pointer) {
            return pointer.value() != Marker.NIL;
        }
        var value = typed instanceof ClosedMap closed ? closed.entries() : bare(typed);
        if (value instanceof Struct struct) {
            return !struct.absent();
        }
        if (value instanceof Number number) {
            return number.doubleValue() != 0;
        }
        return !List.of(Marker.NIL, false, "", List.of(), Map.of()).contains(value);
    }
}
