package dev.kubeone.steps.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.templates.BadTemplateException;
import dev.kubeone.catalog.templates.TemplateEngine;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.steps.kubernetes.Releases;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.secrets.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The charts of a manifest's releases, outside a cluster. */
public final class ReleaseCharts {
    private ReleaseCharts() {}

    /** Returns where to download the chart of a release that has no local one. */
    public static Releases.Release source(HelmRelease release, Secrets secrets) {
        var auth = Objects.requireNonNullElse(release.auth(), new HelmRelease.HelmAuth("", ""));
        return new Releases.Release(
                release.namespace(),
                release.releaseName(),
                ApplyHelmRelease.chart(release, ""),
                release.repoURL(),
                release.version(),
                List.of(),
                false,
                Duration.ZERO,
                release.insecure(),
                secrets.resolve(auth.username()),
                secrets.resolve(auth.password()));
    }

    /**
     * Renders the objects of all releases, except their tests. References in values stay unresolved, so the result has no secret and
     * is the same on every machine.
     *
     * @param remote returns the chart of a release that has no local one; a release without a chart is left out
     * @throws OperatorException of kind MANIFEST if a chart cannot be rendered
     */
    public static List<JsonNode> objects(DesiredCluster desired, Function<HelmRelease, Optional<byte[]>> remote) {
        var releases = desired.manifest().helmReleases();
        return IntStream.range(0, releases.size())
                .boxed()
                .flatMap(n -> local(desired, n).or(() -> remote.apply(releases.get(n))).stream()
                        .flatMap(chart -> render(desired, n, chart)))
                .filter(object -> !object.at("/metadata/annotations/helm.sh~1hook")
                        .asText()
                        .startsWith("test"))
                .toList();
    }

    private static Optional<byte[]> local(DesiredCluster desired, int n) {
        return desired.files()
                .named()
                .text(NamedFile.helmChart(n))
                .map(url -> Base64.getDecoder().decode(url.substring(url.indexOf(',') + 1)));
    }

    private static Stream<JsonNode> render(DesiredCluster desired, int n, byte[] archive) {
        var release = desired.manifest().helmReleases().get(n);
        try {
            var values = ReleaseValues.of(release, n, desired.files().named()).trees().stream()
                    .filter(JsonNode::isObject)
                    .map(JsonNode::toString)
                    .toList();
            var chart = new TemplateEngine.Chart(
                    ChartOutput.printing(PackedChart.of(archive)),
                    release.namespace(),
                    release.releaseName(),
                    values,
                    desired.manifest().versions().kubernetes());
            return ChartOutput.documents(desired.components().engine().dryRun(chart)).stream();
        } catch (IOException | BadTemplateException | BadManifestException e) {
            var why = SecretRef.SEALED_IN_TEXT
                    .matcher(String.valueOf(e.getMessage()))
                    .replaceAll("[secret]");
            throw FailureKind.MANIFEST.error(
                    "find the images of Helm release " + release.releaseName(),
                    "",
                    why,
                    "correct the chart or its values; references in values are not resolved for this");
        }
    }
}
