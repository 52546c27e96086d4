package dev.kubeone.steps.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.Documents;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A packaged chart.
 *
 * @param files by their path in the chart
 */
record PackedChart(Map<String, byte[]> files) {
    private static final Pattern SUBCHART = Pattern.compile("(charts/[^_./][^/]*)(\\.tgz|/Chart\\.yaml)");

    /** Helm's own limit for a file in a chart. */
    private static final int LARGEST = 5 * 1024 * 1024;

    /**
     * Returns the dependencies that the {@code charts} directory lacks. Returns none for a damaged chart, which Helm
     * reports with the details.
     *
     * @param url a {@code data:} URL
     */
    static List<String> missingDependencies(String url) {
        try {
            return of(Base64.getDecoder().decode(url.substring(url.indexOf(',') + 1)))
                    .missing();
        } catch (IOException | BadManifestException damaged) {
            return List.of();
        }
    }

    static PackedChart of(byte[] archive) throws IOException {
        var files = new TreeMap<String, byte[]>();
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var path = entry.getName().substring(entry.getName().indexOf('/') + 1);
                if (entry.isFile() && !("/" + path).matches("//.*|.*/\\.\\./.*")) {
                    files.put(path, tar.readNBytes(LARGEST));
                }
            }
        }
        return new PackedChart(files);
    }

    private List<String> missing() throws IOException {
        var present = subcharts().stream().map(PackedChart::name).toList();
        return dependencies()
                .map(dependency -> dependency.path("name").asText())
                .filter(name -> !present.contains(name))
                .distinct()
                .toList();
    }

    String name() {
        return yaml("Chart.yaml").path("name").asText();
    }

    Stream<JsonNode> dependencies() {
        return Stream.of("Chart.yaml", "requirements.yaml")
                .flatMap(file -> yaml(file).path("dependencies").valueStream());
    }

    List<PackedChart> subcharts() throws IOException {
        var subcharts = new ArrayList<PackedChart>();
        for (var file : files.entrySet()) {
            var parts = SUBCHART.matcher(file.getKey());
            if (parts.matches()) {
                subcharts.add(parts.group(2).equals(".tgz") ? of(file.getValue()) : below(parts.group(1) + "/"));
            }
        }
        return subcharts;
    }

    private PackedChart below(String directory) {
        var own = new TreeMap<String, byte[]>();
        files.forEach((path, content) -> {
            if (path.startsWith(directory)) {
                own.put(path.substring(directory.length()), content);
            }
        });
        return new PackedChart(own);
    }

    private JsonNode yaml(String path) {
        return Documents.parse(new String(files.getOrDefault(path, new byte[0]), StandardCharsets.UTF_8)).stream()
                .map(Documents.Document::tree)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
