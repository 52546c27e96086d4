package dev.kubeone.manifests.templates;

import dev.kubeone.model.messages.FileBundle;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a template gets apart from the manifest. Each value is a string or a placeholder.
 *
 * @param parameters {@code .Params}
 * @param secrets by the paths that {@link FileBundle#TEMPLATES} describes
 * @param authority the cluster CA certificate
 */
public record TemplateInputs(Map<String, ?> parameters, Map<String, ?> secrets, Object authority) {
    /** The start of the paths of environment variables. */
    public static final String ENVIRONMENT = "Environment/";

    Map<String, Object> below(String path) {
        var found = new TreeMap<String, Object>();
        secrets.forEach((name, value) -> {
            if (name.startsWith(path)) {
                found.put(name.substring(path.length()), value);
            }
        });
        return found;
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return parameters.keySet().toString();
    }
}
