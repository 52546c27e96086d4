package dev.kubeone.manifests.schema;

import dev.kubeone.model.fields.Defaults;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** A mapping with known fields that is parsed into a record. */
public final class Shape<R> implements Type<R> {
    private final String title;
    private final List<ShapeField> fields;
    private final Class<R> record;
    private final Completion completion;

    /** Applies the defaults that depend on other fields of the same block. */
    public interface Completion {
        /** @param given the names of the fields that the document sets */
        Object of(Object block, Set<String> given);
    }

    /** @param title the name of the mapping in the reference, such as "host" */
    Shape(Class<R> record, String title, List<ShapeField> fields, Completion completion) {
        this.record = record;
        this.title = title;
        this.fields = fields;
        this.completion = completion;
    }

    /** Returns the shape of a type, or of its list items or map values, or null if there is none. */
    public static @Nullable Shape<?> in(Type<?> type) {
        if (type instanceof ListOf<?> list) {
            return in(list.item());
        }
        if (type instanceof MapOf<?> map) {
            return in(map.value());
        }
        return type instanceof Shape<?> shape ? shape : null;
    }

    @Override
    public R read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (!(node instanceof MappingNode mapping)) {
            // A secret that is misplaced one level too high must still be hidden.
            boolean secret =
                    fields.stream().anyMatch(field -> field.type() instanceof SecretText type && type.inline());
            String found = secret ? Scalars.kind(node) : Scalars.found(node);
            diagnostics.problem(path, node, "expected a mapping, got " + found, "");
            return empty();
        }
        Map<String, Entry> given = given(mapping, path, diagnostics);
        return create(field -> read(field, given.get(field.name()), node, path, diagnostics), given.keySet());
    }

    private R create(Function<ShapeField, @Nullable Object> read, Set<String> given) {
        Map<String, @Nullable Object> values = new HashMap<>();
        fields.forEach(field -> values.put(field.component().getName(), read.apply(field)));
        return record.cast(completion.of(
                Defaults.create(record, component -> converted(component, values.get(component.getName()))), given));
    }

    /** Null stands for an absent or invalid value, which a primitive cannot hold. */
    private static @Nullable Object converted(RecordComponent component, @Nullable Object value) {
        var type = component.getType();
        if (value == null || (type.isEnum() && value.equals(""))) {
            return type.isPrimitive() || type.isEnum() ? Defaults.absent(component) : null;
        }
        return type.isEnum()
                ? Stream.of(type.getEnumConstants())
                        .filter(each -> each.toString().equals(value))
                        .findFirst()
                        .orElseThrow()
                : value;
    }

    private Map<String, Entry> given(MappingNode mapping, YamlPath path, Diagnostics diagnostics) {
        Map<String, Entry> given = new LinkedHashMap<>();
        for (Entry entry : Entry.of(mapping, path, diagnostics)) {
            if (fields.stream().noneMatch(field -> field.name().equals(entry.name()))) {
                UnknownFields.found(path.child(entry.name()), entry.name(), entry.key(), names(), diagnostics);
            } else if (!Scalars.isNull(entry.value())) {
                given.put(entry.name(), entry);
            }
            if (diagnostics.full()) {
                break;
            }
        }
        return given;
    }

    private static @Nullable Object read(
            ShapeField field, @Nullable Entry entry, Node parent, YamlPath path, Diagnostics diagnostics) {
        YamlPath place = path.child(field.name());
        if (entry != null) {
            diagnostics.seen(place, entry.value());
            Object value = field.type().read(entry.value(), place, diagnostics);
            boolean missing = value == null || "".equals(value);
            if (missing && field.required() && !diagnostics.doubted(place.text())) {
                diagnostics.problem(place, entry.value(), "must not be empty", "");
            }
            return missing ? field.absent() : value;
        }
        if (field.required() && !diagnostics.doubted(place.text())) {
            diagnostics.problem(
                    place, parent, "is missing", field.example().isEmpty() ? "" : "Example: " + field.example());
        }
        return field.absent();
    }

    @Override
    public R empty() {
        return create(ShapeField::absent, Set.of());
    }

    @Override
    public String label() {
        return title;
    }

    public List<ShapeField> fields() {
        return fields;
    }

    private List<String> names() {
        return fields.stream().<String>map(ShapeField::name).toList();
    }
}
