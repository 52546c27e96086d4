package dev.kubeone.manifests.schema;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Describes YAML nodes in messages and converts scalars to values. */
public final class Scalars {
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(0|[1-9][0-9]{0,17})");
    private static final Pattern FRACTION = Pattern.compile("[-+]?[0-9]{1,30}\\.[0-9]{0,30}([eE][-+]?[0-9]{1,3})?");

    private Scalars() {}

    public static boolean isNull(Node node) {
        return node instanceof ScalarNode && Tag.NULL.equals(node.getTag());
    }

    /** Describes the actual value for an "expected …, got …" message. */
    public static String found(Node node) {
        if (node instanceof MappingNode) {
            return "a mapping";
        }
        if (node instanceof SequenceNode) {
            return "a list";
        }
        return isNull(node) ? "nothing" : DisplayValue.quoted(((ScalarNode) node).getValue());
    }

    /** Like {@link #found}, but omits the value, which may be long or secret. */
    static String kind(Node node) {
        return node instanceof ScalarNode && !isNull(node) ? "a scalar" : found(node);
    }

    /** Returns a string, number, boolean or null. Numbers in an ambiguous notation remain strings. */
    static @Nullable Object value(ScalarNode node) {
        String text = node.getValue();
        if (Tag.NULL.equals(node.getTag())) {
            return null;
        }
        if (Tag.BOOL.equals(node.getTag())) {
            return BooleanValue.isTrue(text);
        }
        if (Tag.INT.equals(node.getTag()) && DECIMAL.matcher(text).matches()) {
            return number(Long.parseLong(text));
        }
        boolean fraction =
                Tag.FLOAT.equals(node.getTag()) && FRACTION.matcher(text).matches();
        double value = fraction ? Double.parseDouble(text) : Double.NaN;
        return Double.isFinite(value) ? (Object) value : text;
    }

    /** Uses the smallest type that fits, as JSON parsers do. */
    private static Object number(long value) {
        return value == (int) value ? (Object) (int) value : (Object) value;
    }
}
