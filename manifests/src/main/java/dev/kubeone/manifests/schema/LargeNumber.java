package dev.kubeone.manifests.schema;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/** A validated decimal integer of up to 18 digits. */
public record LargeNumber(Check<Long> check) implements Type<Long> {
    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]{0,17})");

    @Override
    public @Nullable Long read(Node node, YamlPath path, Diagnostics diagnostics) {
        return Scalars.number(node, path, diagnostics, DECIMAL, Long::valueOf, check);
    }

    @Override
    public @Nullable Long empty() {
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
