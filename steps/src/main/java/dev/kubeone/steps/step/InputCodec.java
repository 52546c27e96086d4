package dev.kubeone.steps.step;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Converts a step's inputs between a record and the string variables used in plans and scripts.
 *
 * <p>{@code kubernetesVersion} becomes KUBERNETES_VERSION. Strings, numbers, booleans and enums are written as is. A
 * list of strings is separated by spaces, an empty Optional is omitted, a nested record is flattened, and an {@link
 * InputFamily} has one variable per value. Any other map, list or record is written as JSON.
 *
 * <p>A new component must be an Optional, or stored plans can no longer run. Unknown variables are ignored.
 */
public final class InputCodec {
    private InputCodec() {}

    /** Returns the variables sorted by name. */
    public static Map<String, String> write(Record inputs) {
        var texts = new TreeMap<String, String>();
        for (var component : inputs.getClass().getRecordComponents()) {
            write(InputVariable.of(component), value(component, inputs), texts);
        }
        return texts;
    }

    private static void write(InputVariable variable, Object value, Map<String, String> texts) {
        if (variable.nested()) {
            texts.putAll(write((Record) value));
        } else if (value instanceof InputFamily family) {
            family.values().forEach((rest, text) -> texts.put(variable.name() + "_" + rest, text));
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> texts.put(variable.name(), variable.write(present)));
        } else {
            texts.put(variable.name(), variable.write(value));
        }
    }

    /**
     * Builds the record from its variables.
     *
     * @param step the step's name for error messages
     * @throws IllegalStateException if a variable is missing or invalid, for example in a plan from another version
     */
    public static <I extends Record> I read(Class<I> type, Map<String, String> texts, String step) {
        return read(type, texts, UnaryOperator.identity(), step);
    }

    /** @param resolve resolves references in values */
    static <I extends Record> I read(
            Class<I> type, Map<String, String> texts, UnaryOperator<String> resolve, String step) {
        return new Reading(texts, resolve, step, names(type)).record(type);
    }

    /** Returns the variable names of a record. A family is listed as its prefix, which ends in an underscore. */
    public static List<String> names(Class<? extends Record> type) {
        return variables(type)
                .map(variable -> variable.family() ? variable.name() + "_" : variable.name())
                .toList();
    }

    private static Stream<InputVariable> variables(Class<? extends Record> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(InputVariable::of)
                .flatMap(variable -> variable.nested() ? variables(variable.record()) : Stream.of(variable));
    }

    private static Object value(RecordComponent component, Record inputs) {
        try {
            return component.getAccessor().invoke(inputs);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("input records must be public", e);
        }
    }

    /** @param names all variables of the record that is read */
    private record Reading(Map<String, String> texts, UnaryOperator<String> resolve, String step, List<String> names) {

        <R extends Record> R record(Class<R> type) {
            var components = type.getRecordComponents();
            var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            var values = Arrays.stream(components)
                    .map(component -> value(InputVariable.of(component)))
                    .toArray();
            try {
                return type.getDeclaredConstructor(types).newInstance(values);
            } catch (InvocationTargetException e) {
                throw new IllegalStateException(step + " has inconsistent inputs", e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("input records must be public", e);
            }
        }

        private Object value(InputVariable variable) {
            if (variable.nested()) {
                return record(variable.record());
            }
            if (variable.family()) {
                return family(variable.name() + "_");
            }
            var text = Optional.ofNullable(texts.get(variable.name())).map(resolve);
            return variable.optional()
                    ? text.map(present -> parsed(variable, present))
                    : parsed(
                            variable,
                            text.orElseThrow(() -> new IllegalStateException(
                                    step + " was planned without the input " + variable.name())));
        }

        private Object parsed(InputVariable variable, String text) {
            try {
                return variable.read(text);
            } catch (IllegalArgumentException e) {
                throw new IllegalStateException(
                        step + " was planned with an invalid value for the input " + variable.name(), e);
            }
        }

        private InputFamily family(String prefix) {
            var values = new TreeMap<String, String>();
            texts.forEach((name, text) -> {
                if (owner(name).equals(prefix)) {
                    values.put(name.substring(prefix.length()), resolve.apply(text));
                }
            });
            return new InputFamily(values);
        }

        private String owner(String name) {
            return names.contains(name)
                    ? name
                    : names.stream()
                            .filter(prefix -> prefix.endsWith("_") && name.startsWith(prefix))
                            .max(Comparator.comparingInt(String::length))
                            .orElse("");
        }
    }
}
