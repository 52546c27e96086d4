package dev.kubeone.manifests.templates;

import dev.kubeone.catalog.resources.Resource;
import java.util.Locale;
import java.util.Properties;

/** Maps manifest fields to their names in KubeOne's Go types, such as "apiEndpoint" to APIEndpoint. */
final class GoNames {
    /** Names that differ from the capitalized field name. */
    private static final Properties OTHERS = others();

    private GoNames() {}

    static String of(String field) {
        return OTHERS.getProperty(field, field.substring(0, 1).toUpperCase(Locale.ROOT) + field.substring(1));
    }

    private static Properties others() {
        return new Resource(GoNames.class, "go-names.properties").properties();
    }
}
