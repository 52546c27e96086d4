package dev.kubeone.catalog.templates;

import java.util.List;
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

    /** The files of a chart, and the release to render it for. The values are YAML documents, of which later ones take precedence. */
    record Chart(Map<String, byte[]> files, String namespace, String release, List<String> values, String kubernetes) {}

    /**
     * Returns Helm's report of an install that contacts no cluster. It ends with the chart's notes.
     *
     * @throws BadTemplateException if the chart cannot be rendered
     */
    default String dryRun(Chart chart) {
        throw new BadTemplateException(chart.release(), "this template engine cannot render charts");
    }
}
