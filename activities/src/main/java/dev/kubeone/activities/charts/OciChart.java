package dev.kubeone.activities.charts;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.transfer.registry.OciManifest;
import dev.kubeone.transfer.registry.OciRepository;
import dev.kubeone.transfer.registry.OciRepository.Transport;
import dev.kubeone.transfer.registry.RegistryException;
import dev.kubeone.transfer.registry.RegistryLogin;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Pulls one chart from a registry. */
final class OciChart {
    private static final Pattern REFERENCE =
            Pattern.compile("(?i:oci)://([^/@]+)/([a-z0-9][a-z0-9._/-]*)(?::([\\w.+-]+))?(?:@(sha256:[0-9a-f]{64}))?");
    private static final Pattern EXACT = Pattern.compile("v?\\d+\\.\\d+\\.\\d+([-+][\\p{Alnum}.+-]+)?");
    private static final Set<String> CHART_LAYERS =
            Set.of("application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip");

    private final ChartRequests requests;
    private final OciRepository repository;
    private final String tag;
    private final String digest;

    /** @param insecure whether the registry may use plain HTTP */
    OciChart(ChartRequests requests, String url, boolean insecure) throws ChartException {
        var parts = REFERENCE.matcher(url);
        if (!parts.matches()) {
            throw ChartException.wrong(
                    "the URL must have the form oci://HOST/PATH[:TAG][@DIGEST], with a lowercase path");
        }
        this.requests = requests;
        this.repository = new OciRepository(
                requests.http(),
                parts.group(1),
                parts.group(2),
                insecure ? Transport.TLS_OR_PLAIN : Transport.TLS,
                () -> requests.login().map(header -> new RegistryLogin.Credentials(header.reveal(), "")));
        this.tag = Objects.requireNonNullElse(parts.group(3), "");
        this.digest = Objects.requireNonNullElse(parts.group(4), "");
    }

    boolean usesTls() {
        return repository.usesTls();
    }

    byte[] pull() throws IOException, ChartException {
        try {
            // Tags cannot contain a plus sign, so Helm pushes it as an underscore.
            return archive(repository.manifest(digest.isEmpty() ? version().replace('+', '_') : digest));
        } catch (RegistryException e) {
            var why = String.valueOf(e.getMessage());
            throw switch (e.reason()) {
                case BUSY, RATE_LIMITED -> throw e;
                case DENIED -> ChartException.denied(why, requests.login().isPresent());
                case NOT_FOUND, INVALID -> ChartException.wrong(why);
                case PLAIN_HTTP ->
                    new ChartException(
                            FailureKind.MANIFEST,
                            why,
                            "cancel the run, set insecure: true on the release to allow plain HTTP, and apply again");
            };
        }
    }

    private byte[] archive(OciManifest manifest) throws IOException, ChartException {
        var layer = manifest.layers().stream()
                .filter(each -> CHART_LAYERS.contains(each.path("mediaType").asText()))
                .map(each -> each.path("digest").asText())
                .findFirst()
                .orElseThrow(() -> ChartException.wrong("the artifact is not a Helm chart"));
        try (var content = repository.blob(layer)) {
            var archive = content.readNBytes(ChartRequests.LARGEST_MEGABYTES * 1_000_000);
            if (content.read() >= 0) {
                throw ChartException.wrong("the chart is larger than " + ChartRequests.LARGEST_MEGABYTES + " MB");
            }
            var actual = "sha256:" + Sha256.hex(archive);
            if (!actual.equals(layer)) {
                throw new IOException("the registry returned content with digest " + actual + " instead of " + layer);
            }
            return archive;
        }
    }

    private String version() throws IOException, ChartException {
        if (!tag.isEmpty()) {
            return requests.version().isEmpty() ? tag : requests.select(List.of(tag.replace('_', '+')));
        }
        return EXACT.matcher(requests.version()).matches()
                ? requests.version()
                : requests.select(repository.tags().stream()
                        .map(each -> each.replace('_', '+'))
                        .toList());
    }
}
