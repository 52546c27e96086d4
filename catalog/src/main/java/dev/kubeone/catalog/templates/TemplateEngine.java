package dev.kubeone.catalog.templates;

import java.util.Map;

/** Renders Go templates with the functions of sprig and Helm. */
public interface TemplateEngine {

    /**
     * Renders all files with the data as both {@code .} and {@code $}. Missing values render as empty strings.
     *
     * @param files templates by path
     * @param data maps, lists and scalar values. Integers remain integers
     * @throws BadTemplateException for the first file that cannot be rendered
     */
    Map<String, String> render(Map<String, String> files, Map<String, ?> data);
}
