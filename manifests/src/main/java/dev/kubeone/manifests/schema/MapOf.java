package dev.kubeone.manifests.schema;

import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.secret.SecretHeuristics;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** A map from arbitrary keys to values of one type. */
public record MapOf<T>(TextCheck keys, Type<T> value) implements Type<Map<String, T>> {
    @Override
    public Map<String, T> read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (!(node instanceof MappingNode mapping)) {
            diagnostics.problem(path, node, "expected a mapping, got " + Scalars.found(node), "");
            return empty();
        }
        Map<String, T> entries = new TreeMap<>();
        for (Entry entry : Entry.of(mapping, path, diagnostics)) {
            YamlPath place = path.key(entry.name());
            diagnostics.seen(place, entry.value());
            if (!keys.holds(entry.name())) {
                String message =
                        "expected a key that is " + keys.expects() + ", got " + DisplayValue.quoted(entry.name());
                diagnostics.problem(place, entry.key(), message, keys.hint());
            } else if (!Scalars.isNull(entry.value())) {
                reportExposed(entry, place, diagnostics);
                entries.put(entry.name(), value.under(entry.name()).read(entry.value(), place, diagnostics));
            } else {
                entries.put(entry.name(), value.empty());
            }
            if (diagnostics.full()) {
                break;
            }
        }
        return entries;
    }

    /** Warns about apparent secrets, because labels, annotations and flags are stored in plain text. */
    private void reportExposed(Entry entry, YamlPath place, Diagnostics diagnostics) {
        if (value instanceof Text
                && entry.value() instanceof ScalarNode text
                && SecretHeuristics.shown(entry.name(), text.getValue())) {
            diagnostics.warning(
                    place, text, "appears to be a secret, but this field is stored and shown in plain text");
        }
    }

    @Override
    public Map<String, T> empty() {
        return Map.of();
    }

    @Override
    public String label() {
        return "map of " + value.label();
    }

    @Override
    public String expects() {
        return "a mapping from " + keys.expects() + " to " + value.expects();
    }
}
