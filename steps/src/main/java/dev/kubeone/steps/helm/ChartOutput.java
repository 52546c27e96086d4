package dev.kubeone.steps.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.catalog.objects.Documents;
import dev.kubeone.model.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gets the output of a chart's templates through its notes, which are all that the Helm library returns of a dry run. Its template
 * command cannot be used, because it lets {@code lookup} read the cluster of the user's kubeconfig.
 */
final class ChartOutput {
    private static final Pattern TEMPLATE = Pattern.compile("templates/(.*/)?(?!NOTES\\.txt$)[^_./][^/]*");

    private ChartOutput() {}

    /** Returns the chart's files with notes that print each template as one line of JSON. */
    static Map<String, byte[]> printing(PackedChart chart) throws IOException {
        var files = new TreeMap<>(chart.files());
        // It was applied when the chart was packaged, and could exclude the notes.
        files.remove(".helmignore");
        files.put(
                "templates/NOTES.txt",
                ("{{ $chart := . }}" + calls(chart, chart.name())).getBytes(StandardCharsets.UTF_8));
        return files;
    }

    /** Helm lists the scopes of the enabled subcharts by their aliases. */
    private static String calls(PackedChart chart, String directory) throws IOException {
        var text = new StringBuilder();
        for (var path : chart.files().keySet()) {
            if (TEMPLATE.matcher(path).matches()) {
                text.append(
                        "{{ $_ := set $chart \"Template\" (dict \"Name\" %1$s \"BasePath\" %2$s) }}{{ include %1$s $chart | toJson }}\n"
                                .formatted(
                                        new TextNode(directory + "/" + path), new TextNode(directory + "/templates")));
            }
        }
        for (var subchart : chart.subcharts()) {
            var aliases = chart.dependencies()
                    .filter(each -> each.path("name").asText().equals(subchart.name()))
                    .map(each -> each.path("alias").asText(subchart.name()));
            for (var name : Stream.concat(Stream.of(subchart.name()), aliases)
                    .distinct()
                    .toList()) {
                text.append("{{ with index $chart.Subcharts " + new TextNode(name) + " }}{{ $chart := . }}"
                        + calls(subchart, directory + "/charts/" + name) + "{{ end }}");
            }
        }
        return text.toString();
    }

    /** Returns the documents in Helm's report of such a chart. */
    static List<JsonNode> documents(String report) throws IOException {
        var documents = new ArrayList<JsonNode>();
        for (var line : report.lines().filter(each -> each.startsWith("\"")).toList()) {
            // Helm removes this from a template's output.
            Documents.parse(Json.MAPPER.readTree(line).asText().replace("<no value>", ""))
                    .forEach(document -> documents.add(document.tree()));
        }
        return documents;
    }
}
