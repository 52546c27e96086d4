package dev.kubeone.steps.check;

import dev.kubeone.model.facts.CheckFact;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a collector's lines into a record. A component is a {@code boolean} (whether there is a line of its name), an
 * {@code Optional} (the first line) or a {@code List}. An element is a {@code String} (the first value) or a record of
 * strings (the values in order).
 */
final class FactBinding {
    /** Each call of {@link Class#getRecordComponents} returns copies, which parse their generic types again. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private FactBinding() {}

    static <F extends Record> F read(String check, Class<F> type, List<CheckFact> lines) {
        var arguments = COMPONENTS.get(type).stream().map(component -> {
            var key = check + "." + component.getName();
            return value(component, lines.stream().filter(line -> line.key().equals(key)));
        });
        return create(type, arguments.toArray());
    }

    private static Object value(RecordComponent component, Stream<CheckFact> lines) {
        if (!(component.getGenericType() instanceof ParameterizedType generic)) {
            return lines.findAny().isPresent();
        }
        var elements = lines.map(line -> element((Class<?>) generic.getActualTypeArguments()[0], line));
        return component.getType() == Optional.class ? elements.findFirst() : elements.toList();
    }

    private static Object element(Class<?> type, CheckFact line) {
        return type.isRecord()
                ? create(
                        type,
                        IntStream.range(0, COMPONENTS.get(type).size())
                                .mapToObj(line::value)
                                .toArray())
                : line.value(0);
    }

    private static <T> T create(Class<T> type, Object[] arguments) {
        try {
            return type.cast(type.getConstructors()[0].newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + type.getName(), e);
        }
    }
}
