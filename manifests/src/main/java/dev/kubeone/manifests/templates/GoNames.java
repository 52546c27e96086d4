package dev.kubeone.manifests.templates;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
        try (InputStream names = GoNames.class.getResourceAsStream("go-names.properties")) {
            var all = new Properties();
            all.load(names);
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException("go-names.properties cannot be read", e);
        }
    }
}
