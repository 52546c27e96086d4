package dev.kubeone.steps.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.Documents;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The metadata of a packaged chart.
 *
 * @param files the contents of chart metadata and packaged subcharts, by their path in the chart
 */
record PackedChart(Map<String, byte[]> files) {
    private static final Pattern RELEVANT =
            Pattern.compile("(Chart|requirements)\\.yaml|charts/[^_./][^/]*(\\.tgz|/Chart\\.yaml)");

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

    private static PackedChart of(byte[] archive) throws IOException {
        var files = new TreeMap<String, byte[]>();
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                var path = entry.getName().substring(entry.getName().indexOf('/') + 1);
                if (entry.isFile() && RELEVANT.matcher(path).matches()) {
                    files.put(path, tar.readNBytes(LARGEST));
                }
            }
        }
        return new PackedChart(files);
    }

    private List<String> missing() throws IOException {
        var present = new HashSet<String>();
        for (var file : files.entrySet()) {
            if (file.getKey().startsWith("charts/")) {
                var metadata =
                        file.getKey().endsWith(".tgz") ? of(file.getValue()).yaml("Chart.yaml") : yaml(file.getKey());
                present.add(metadata.path("name").asText());
            }
        }
        return Stream.of("Chart.yaml", "requirements.yaml")
                .flatMap(file -> yaml(file).path("dependencies").valueStream())
                .map(dependency -> dependency.path("name").asText())
                .filter(name -> !present.contains(name))
                .distinct()
                .toList();
    }

    private JsonNode yaml(String path) {
        return Documents.parse(new String(files.getOrDefault(path, new byte[0]), StandardCharsets.UTF_8)).stream()
                .map(Documents.Document::tree)
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
