package dev.kubeone.manifests.schema;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/** A value type, which defines how a YAML node is parsed and how the reference describes it. */
public interface Type<T> {
    /** Parses {@code node}. On error, reports to {@code diagnostics} and returns {@link #empty}. Never throws. */
    @Nullable
    T read(Node node, YamlPath path, Diagnostics diagnostics);

    /** Returns the type to use for a value under this map key. */
    default Type<T> under(String key) {
        return this;
    }

    /** The value to use if a field is invalid, or is absent and has no default. */
    @Nullable
    T empty();

    /** A short type name, such as "number" or "list of string". */
    String label();

    /** The phrase that follows "expected" in messages. Defaults to the label. */
    default String expects() {
        return label();
    }
}
