package dev.kubeone.manifests.schema;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/** A validated decimal integer. */
public record WholeNumber(Check<Integer> check) implements Type<Integer> {
    /** Leading zeros are rejected, because YAML parses 010 as octal 8. */
    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]{0,8})");

    @Override
    public @Nullable Integer read(Node node, YamlPath path, Diagnostics diagnostics) {
        return Scalars.number(node, path, diagnostics, DECIMAL, Integer::valueOf, check);
    }

    @Override
    public @Nullable Integer empty() {
        return null;
    }

    @Override
    public String label() {
        return check.label();
    }

    @Override
    public String expects() {
        return check.expects();
    }
}
