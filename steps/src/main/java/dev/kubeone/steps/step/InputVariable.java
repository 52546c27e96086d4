package dev.kubeone.steps.step;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.json.Json;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The variable for one component of an input record.
 *
 * @param name for example KUBERNETES_VERSION for the component {@code kubernetesVersion}
 * @param type the component's type
 */
record InputVariable(String name, Type type) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    static InputVariable of(RecordComponent component) {
        var name = component.getName().replaceAll("([a-z0-9])([A-Z])", "$1_$2").toUpperCase(Locale.ROOT);
        return new InputVariable(name, component.getGenericType());
    }

    boolean nested() {
        return type instanceof Class<?> raw && raw.isRecord() && !family();
    }

    boolean family() {
        return type == InputFamily.class;
    }

    boolean optional() {
        return raw() == Optional.class;
    }

    @SuppressWarnings("unchecked") // callers check nested() first
    Class<? extends Record> record() {
        return (Class<? extends Record>) type;
    }

    String write(Object value) {
        if (words()) {
            return String.join(
                    " ", ((List<?>) value).stream().map(String::valueOf).toList());
        }
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        return value instanceof String || value instanceof Number || value instanceof Boolean
                ? value.toString()
                : json(value);
    }

    Object read(String text) {
        if (words()) {
            return text.isEmpty() ? List.of() : List.of(text.split(" "));
        }
        return read(text, present());
    }

    private static Object read(String text, Type type) {
        if (type == String.class) {
            return text;
        }
        if (type == int.class || type == Integer.class) {
            return Integer.parseInt(text);
        }
        if (type == long.class || type == Long.class) {
            return Long.parseLong(text);
        }
        if (type == boolean.class || type == Boolean.class) {
            return Boolean.parseBoolean(text);
        }
        return type instanceof Class<?> raw && raw.isEnum() ? constant(raw, text) : fromJson(text, type);
    }

    private static Object constant(Class<?> type, String name) {
        return Arrays.stream(type.getEnumConstants())
                .filter(each -> ((Enum<?>) each).name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown enum constant " + name));
    }

    private boolean words() {
        return present() instanceof ParameterizedType list
                && list.getRawType() == List.class
                && list.getActualTypeArguments()[0] == String.class;
    }

    /** Returns the value type, unwrapping an Optional. */
    private Type present() {
        return optional() ? ((ParameterizedType) type).getActualTypeArguments()[0] : type;
    }

    private Type raw() {
        return type instanceof ParameterizedType parameterized ? parameterized.getRawType() : type;
    }

    private static String json(Object value) {

        return Json.text(JSON, value);
    }

    private static Object fromJson(String text, Type type) {
        try {
            return JSON.readValue(text, JSON.constructType(type));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid JSON for the input's type", e);
        }
    }
}
