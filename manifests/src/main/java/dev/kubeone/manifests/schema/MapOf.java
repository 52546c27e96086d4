package dev.kubeone.manifests.schema;

import dev.kubeone.model.secret.SecretHeuristics;
import java.util.Map;
import java.util.TreeMap;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** A map from arbitrary keys to values of one type. */
public record MapOf<T>(Check<String> keys, Type<T> value) implements Type<Map<String, T>> {
    @Override
    public Map<String, T> read(Node node, YamlPath path, Findings findings) {
        if (!(node instanceof MappingNode mapping)) {
            findings.problem(path, node, "expected a mapping, got " + Scalars.found(node), "");
            return empty();
        }
        Map<String, T> entries = new TreeMap<>();
        for (Entry entry : Entry.of(mapping, path, findings)) {
            YamlPath place = path.key(entry.name());
            findings.seen(place, entry.value());
            if (!keys.holds(entry.name())) {
                String message =
                        "expected a key that is " + keys.expects() + ", got " + DisplayValue.quoted(entry.name());
                findings.problem(place, entry.key(), message, keys.hint());
            } else if (!Scalars.isNull(entry.value())) {
                reportExposed(entry, place, findings);
                entries.put(entry.name(), value.under(entry.name()).read(entry.value(), place, findings));
            } else {
                entries.put(entry.name(), value.empty());
            }
            if (findings.full()) {
                break;
            }
        }
        return entries;
    }

    /** Warns about apparent secrets, because labels, annotations and flags are stored in plain text. */
    private void reportExposed(Entry entry, YamlPath place, Findings findings) {
        if (value instanceof Text
                && entry.value() instanceof ScalarNode text
                && SecretHeuristics.shown(entry.name(), text.getValue())) {
            findings.warning(place, text, "appears to be a secret, but this field is stored and shown in plain text");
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
