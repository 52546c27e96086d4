package dev.kubeone.manifests.fields;

import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.SecretText;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import dev.kubeone.manifests.schema.Type;
import dev.kubeone.manifests.schema.YamlPath;
import java.util.ArrayList;
import java.util.List;

/** Lists the manifest fields that the field tables declare as secrets. */
public final class SecretFields {
    private SecretFields() {}

    /** Returns the path patterns of all secret fields, in table order. */
    public static List<String> patterns() {
        List<String> patterns = new ArrayList<>();
        collect(ClusterFields.SHAPE, YamlPath.ROOT, patterns);
        return patterns;
    }

    private static void collect(Type<?> type, YamlPath path, List<String> patterns) {
        if (type instanceof SecretText) {
            patterns.add(path.pattern());
        } else if (type instanceof ListOf<?> list) {
            collect(list.item(), path.item(0), patterns);
        } else if (type instanceof MapOf<?> map) {
            collect(map.value(), path.key("key"), patterns);
        } else if (type instanceof Shape<?> shape) {
            for (ShapeField field : shape.fields()) {
                collect(field.type(), path.child(field.name()), patterns);
            }
        }
    }
}
