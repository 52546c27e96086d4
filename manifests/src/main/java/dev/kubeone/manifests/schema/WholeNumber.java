package dev.kubeone.manifests.schema;

import dev.kubeone.model.fields.NumberCheck;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A validated decimal integer. Leading zeros are rejected, because YAML parses 010 as octal 8.
 *
 * @param large whether it is a Long of up to 18 digits, instead of an Integer of up to 9
 */
public record WholeNumber(NumberCheck check, boolean large) implements Type<Number> {
    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]{0,8})");
    private static final Pattern LARGE = Pattern.compile("-?(0|[1-9][0-9]{0,17})");

    @Override
    public @Nullable Number read(Node node, YamlPath path, Diagnostics diagnostics) {
        String text = Trees.textOf(node);
        boolean formed = (large ? LARGE : DECIMAL).matcher(text).matches();
        if (formed && Tag.INT.equals(node.getTag()) && check.holds(Long.parseLong(text))) {
            return large ? (Number) Long.valueOf(text) : (Number) Integer.valueOf(text);
        }
        boolean quoted = formed && Tag.STR.equals(node.getTag());
        diagnostics.problem(
                path,
                node,
                "expected " + expects() + ", got " + Scalars.found(node),
                quoted ? "Remove the quotes around the number" : "");
        return null;
    }

    @Override
    public @Nullable Number empty() {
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
