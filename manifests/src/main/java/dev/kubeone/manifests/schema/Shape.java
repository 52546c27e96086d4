package dev.kubeone.manifests.schema;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** A mapping with known fields that is parsed into a record. */
public final class Shape<R> implements Type<R> {
    private final String title;
    private final List<Field<?>> fields;
    private final Function<Values, R> maker;
    private final UnknownFields unknown;

    /**
     * @param title the name of the mapping in the reference, such as "host"
     * @param maker creates the record from the field values or their defaults
     * @param unknown reports fields that are not in {@code fields}
     */
    public Shape(String title, UnknownFields unknown, Function<Values, R> maker, Field<?>... fields) {
        this.title = title;
        this.unknown = unknown;
        this.maker = maker;
        this.fields = List.copyOf(Arrays.asList(fields));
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
            boolean secret = fields.stream().anyMatch(field -> field.type() instanceof Secret type && type.inline());
            String found = secret ? Scalars.kind(node) : Scalars.found(node);
            diagnostics.problem(path, node, "expected a mapping, got " + found, "");
            return empty();
        }
        Map<String, Entry> given = given(mapping, path, diagnostics);
        Map<String, Object> values = new HashMap<>();
        for (Field<?> field : fields) {
            values.put(field.name(), read(field, given.get(field.name()), node, path, diagnostics));
        }
        return maker.apply(new Values(values, given));
    }

    private Map<String, Entry> given(MappingNode mapping, YamlPath path, Diagnostics diagnostics) {
        Map<String, Entry> given = new LinkedHashMap<>();
        for (Entry entry : Entry.of(mapping, path, diagnostics)) {
            if (fields.stream().noneMatch(field -> field.name().equals(entry.name()))) {
                unknown.found(path.child(entry.name()), entry.name(), entry.key(), names(), diagnostics);
            } else if (!Scalars.isNull(entry.value())) {
                given.put(entry.name(), entry);
            }
            if (diagnostics.full()) {
                break;
            }
        }
        return given;
    }

    private static <T> @Nullable T read(
            Field<T> field, @Nullable Entry entry, Node parent, YamlPath path, Diagnostics diagnostics) {
        YamlPath place = path.child(field.name());
        if (entry != null) {
            diagnostics.seen(place, entry.value());
            T value = field.type().read(entry.value(), place, diagnostics);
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
        Map<String, Object> values = new HashMap<>();
        fields.forEach(field -> values.put(field.name(), field.absent()));
        return maker.apply(new Values(values, Map.of()));
    }

    @Override
    public String label() {
        return title;
    }

    public List<Field<?>> fields() {
        return fields;
    }

    private List<String> names() {
        return fields.stream().<String>map(Field::name).toList();
    }
}
