package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.CHART_URL;
import static dev.kubeone.model.fields.TextCheck.DURATION;
import static dev.kubeone.model.fields.TextCheck.NAMESPACE;
import static dev.kubeone.model.fields.TextCheck.RELEASE_NAME;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.DurationText;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A managed Helm release.
 *
 * @param chart Chart name, or path to a chart directory or {@code .tgz} archive relative to the manifest.
 * @param chartURL URL of the packaged chart, as an alternative to {@code chart} and {@code repoURL}.
 * @param repoURL URL of the chart repository.
 * @param version Chart version or version range.
 * @param releaseName Name of the release.
 * @param namespace Namespace of the release.
 * @param waitUntilReady Wait until all resources of the release are ready.
 * @param insecure Skip verification of the repository's TLS certificate.
 * @param timeout Timeout for Helm operations.
 * @param values Chart values. Later entries take precedence.
 * @param auth Credentials for the repository.
 */
@RecordBuilder
@Block("Helm release")
public record HelmRelease(
        @Field(like = "podinfo") String chart,

        @Field(is = CHART_URL, like = "oci://registry.example.com/charts/podinfo")
        String chartURL,

        @Field(is = CHART_URL, like = "https://charts.example.com")
        String repoURL,

        @Field(shown = "the latest version", like = "6.7.1") String version,

        @Field(is = RELEASE_NAME, shown = "`chart`, or its last element if it is a path", like = "podinfo")
        String releaseName,

        @Field(is = NAMESPACE, required = true, like = "podinfo")
        String namespace,

        @JsonProperty("wait") boolean waitUntilReady,
        boolean insecure,
        @Field(is = DURATION, or = "5m", like = "10m") String timeout,
        List<HelmValues> values,
        @Nullable HelmAuth auth) {
    public HelmRelease {
        values = List.copyOf(values);
    }

    public HelmRelease withValues(List<HelmValues> other) {
        return toBuilder().values(other).build();
    }

    /** Returns whether the chart is a local directory or archive. */
    public boolean besideManifest() {
        return !chart.isEmpty() && chartURL.isEmpty() && repoURL.isEmpty() && !chart.startsWith("oci://");
    }

    /** {@code timeout} in seconds, at least one. */
    public int timeoutSeconds() {
        return (int)
                Math.max(1, Math.min(Integer.MAX_VALUE, DurationText.of(timeout).toSeconds()));
    }

    /**
     * Chart values, either inline or in a file relative to the manifest.
     *
     * @param valuesFile Path to a values file, relative to the manifest or else the working directory.
     * @param inline Inline values, which are sealed for the worker.
     */
    @Block("chart values")
    public record HelmValues(
            @Field(like = "./values.yaml") String valuesFile,

            @Field(as = Form.HELM_VALUES, like = "{replicaCount: 2}")
            Map<String, Object> inline) {
        public HelmValues {
            inline = FreeForm.copyOf(inline);
        }
    }

    /**
     * References to the credentials of a chart repository.
     *
     * @param username Reference to the username.
     * @param password Reference to the password.
     */
    @Block("chart credentials")
    public record HelmAuth(
            @Field(as = Form.SECRET, like = "env:CHARTS_USER")
            String username,

            @Field(as = Form.SECRET, like = "env:CHARTS_PASSWORD")
            String password) {}

    public HelmReleaseBuilder toBuilder() {
        return HelmReleaseBuilder.builder(this);
    }
}
