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
 * A step's inputs as a record in the code, and as texts by the names of variables in plans and for scripts.
 *
 * <p>{@code kubernetesVersion} is KUBERNETES_VERSION. Texts, numbers, yes or no and enums stand as they are; a list of
 * texts is its words; an Optional that is empty has no variable; a record is flattened into its own components; an
 * {@link InputFamily} has a variable for each of its values; any other map, list or record is JSON.
 *
 * <p>A component that was added later is an Optional, else plans that are stored cannot run any more. What a plan of
 * another version has besides is ignored.
 */
public final class InputCodec {
    private InputCodec() {}

    /** All of them, in sorted order. */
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
     * The record of these texts.
     *
     * @param step whose inputs they are, for what is said of a missing one
     * @throws IllegalStateException if one is missing or no value of its type: the plan is of another version, or wrong
     */
    public static <I extends Record> I read(Class<I> type, Map<String, String> texts, String step) {
        return read(type, texts, UnaryOperator.identity(), step);
    }

    /** @param resolve gives the text that a value stands for */
    static <I extends Record> I read(
            Class<I> type, Map<String, String> texts, UnaryOperator<String> resolve, String step) {
        return new Reading(texts, resolve, step, names(type)).record(type);
    }

    /** The variables of a record; those of a family end in an underscore, their prefix alone. */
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
