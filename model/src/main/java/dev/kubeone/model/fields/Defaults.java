package dev.kubeone.model.fields;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the values of absent fields from their declarations. */
public final class Defaults {
    private static final Map<Class<?>, Object> EMPTY = Map.of(
            String.class,
            "",
            List.class,
            List.of(),
            Set.class,
            Set.of(),
            Map.class,
            Map.of(),
            boolean.class,
            false,
            int.class,
            0,
            long.class,
            0L);
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    /** Reflection is slow, and a manifest can have thousands of blocks. */
    private static final ClassValue<Canonical> CANONICAL = new ClassValue<>() {
        @Override
        protected Canonical computeValue(Class<?> block) {
            var components = List.of(block.getRecordComponents());
            return new Canonical(
                    components,
                    Stream.of(block.getConstructors())
                            .filter(each -> each.getParameterCount() == components.size())
                            .findFirst()
                            .orElseThrow());
        }
    };

    private Defaults() {}

    /** Returns the block that an empty mapping stands for. */
    public static <R> R of(Class<R> block) {
        return create(block, Defaults::absent);
    }

    /** Returns the declared default, or else the empty value of the component's type. That is null if it is nullable. */
    public static @Nullable Object absent(RecordComponent component) {
        var field = component.getAnnotation(Field.class);
        return field == null || field.or().isEmpty() || field.below() != Record.class
                ? empty(component)
                : declared(component, field.or());
    }

    private static @Nullable Object empty(RecordComponent component) {
        var type = component.getType();
        if (isNullable(component)) {
            return null;
        }
        return type.isAnnotationPresent(Block.class) ? of(type) : EMPTY.get(type);
    }

    public static boolean isNullable(RecordComponent component) {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /** Converts the text of {@link Field#or} to the component's type. */
    public static Object declared(RecordComponent component, String text) {
        if (component.getType() == String.class) {
            return text;
        }
        try {
            return JSON.readValue(
                    component.getType().isEnum() ? "'" + text + "'" : text,
                    JSON.constructType(component.getGenericType()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the default of " + component + " is malformed", e);
        }
    }

    /** Calls the canonical constructor. */
    public static <R> R create(Class<R> block, Function<RecordComponent, @Nullable Object> value) {
        try {
            var canonical = CANONICAL.get(block);
            return block.cast(canonical
                    .constructor()
                    .newInstance(canonical.components().stream().map(value).toArray()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not create " + block.getName(), e);
        }
    }

    private record Canonical(List<RecordComponent> components, Constructor<?> constructor) {}
}
