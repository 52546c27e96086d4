package dev.kubeone.manifests.schema;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Derives the shape of a record from the declarations of its components. */
public record Shapes(Shape.Completion completion) {
    /** Stands in for the annotation of a component that has none. */
    private static final Field PLAIN = Plain.class.getRecordComponents()[0].getAnnotation(Field.class);

    private record Plain(@Field String text) {}

    public <R> Shape<R> of(Class<R> block) {
        return shape(block, block.getAnnotation(Block.class).value(), Record.class);
    }

    private <R> Shape<R> shape(Class<R> block, String title, Class<?> parent) {
        var fields = Stream.of(block.getRecordComponents())
                .filter(component -> !declaration(component).internal())
                .map(component -> field(component, parent));
        return new Shape<>(block, title, fields.toList(), completion);
    }

    private ShapeField field(RecordComponent component, Class<?> parent) {
        var field = declaration(component);
        var applies = field.below() == Record.class || field.below() == parent;
        var or = field.or().isEmpty() && field.shown().isEmpty() && component.getType() == boolean.class
                ? "false"
                : field.or();
        var fallback = or.isEmpty() || !applies ? null : Defaults.declared(component, or);
        return new ShapeField(
                component,
                name(component),
                type(component.getGenericType(), component),
                fallback instanceof Enum<?> ? or : fallback,
                applies ? (field.shown().isEmpty() ? or : field.shown()) : "",
                Defaults.isNullable(component),
                field.required(),
                field.like()
                        .replace(
                                Field.DEFAULT_VERSION,
                                KubernetesReleases.bundled().defaultVersion()));
    }

    private Type<?> type(java.lang.reflect.Type type, RecordComponent component) {
        var field = declaration(component);
        if (type instanceof ParameterizedType generic) {
            var item = generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
            if (item == Object.class) {
                return new FreeMap(field.as() == Field.Form.HELM_VALUES);
            }
            return generic.getRawType() == List.class
                    ? new ListOf<>(type(item, component))
                    : new MapOf<>(field.keys(), type(item, component));
        }
        var plain = (Class<?>) type;
        if (plain.isRecord()) {
            var block =
                    Objects.requireNonNullElse(component.getAnnotation(Block.class), plain.getAnnotation(Block.class));
            return shape(plain, block.value().replace("%s", name(component)), component.getDeclaringRecord());
        }
        if (plain.isEnum()) {
            return new Choice(
                    Stream.of(plain.getEnumConstants()).map(Object::toString).toList());
        }
        return switch (plain.getSimpleName()) {
            case "boolean", "Boolean" -> new BooleanValue();
            case "int", "Integer" -> new WholeNumber(field.in(), false);
            case "long", "Long" -> new WholeNumber(field.in(), true);
            case "String" -> text(field);
            default -> throw new IllegalStateException("a manifest cannot have a field of this type: " + component);
        };
    }

    private static Type<String> text(Field field) {
        return switch (field.as()) {
            case LINE, HELM_VALUES ->
                field.oneOf().length == 0 ? new Text(field.is()) : new Choice(List.of(field.oneOf()));
            case LINES -> new MultiLine(field.is());
            case SECRET -> new SecretText(true);
            case SECRET_FILE -> new SecretText(true, true);
            case SECRET_REFERENCE -> new SecretText(false);
            case PARAMETER -> new Parameter();
            case OPERATING_SYSTEM -> new Choice(OsCatalog.shipped().names());
        };
    }

    private static Field declaration(RecordComponent component) {
        return Objects.requireNonNullElse(component.getAnnotation(Field.class), PLAIN);
    }

    /** A component cannot have every name, such as {@code wait}. */
    private static String name(RecordComponent component) {
        var other = component.getAccessor().getAnnotation(JsonProperty.class);
        return other == null ? component.getName() : other.value();
    }
}
