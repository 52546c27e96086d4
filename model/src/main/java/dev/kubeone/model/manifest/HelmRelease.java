package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A managed Helm release.
 *
 * @param chart the chart name in {@code repoURL}, or a directory or {@code .tgz} archive relative to the manifest
 * @param chartURL the URL of the packaged chart, as an alternative to {@code chart} and {@code repoURL}
 * @param waitUntilReady the manifest field {@code wait}, which is not a legal record component name
 * @param timeout the timeout for Helm operations
 * @param auth the repository credentials, or null
 */
public record HelmRelease(
        String chart,
        String chartURL,
        String repoURL,
        String version,
        String releaseName,
        String namespace,
        @JsonProperty("wait") boolean waitUntilReady,
        boolean insecure,
        String timeout,
        List<HelmValues> values,
        @Nullable HelmAuth auth) {
    public HelmRelease {
        values = values == null ? List.of() : List.copyOf(values);
    }

    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d+)?)(h|ms|m|s)");

    public HelmRelease withValues(List<HelmValues> other) {
        return new HelmRelease(
                chart,
                chartURL,
                repoURL,
                version,
                releaseName,
                namespace,
                waitUntilReady,
                insecure,
                timeout,
                other,
                auth);
    }

    /** Returns whether the chart is a local directory or archive. */
    public boolean besideManifest() {
        return !chart.isEmpty() && chartURL.isEmpty() && repoURL.isEmpty() && !chart.startsWith("oci://");
    }

    /** {@code timeout} in seconds, at least one. */
    public int timeoutSeconds() {
        var seconds = PART.matcher(timeout)
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * unit(part.group(2)))
                .sum();
        return Math.max(1, (int) seconds);
    }

    private static double unit(String name) {
        return switch (name) {
            case "h" -> 3600;
            case "m" -> 60;
            case "ms" -> 0.001;
            default -> 1;
        };
    }

    /** Chart values, either inline or in a file relative to the manifest. */
    public record HelmValues(String valuesFile, Map<String, Object> inline) {
        public HelmValues {
            inline = FreeForm.copyOf(inline);
        }
    }

    /** References to the credentials of a chart repository. */
    public record HelmAuth(String username, String password) {}
}
