package dev.kubeone.activities.charts;

import dev.kubeone.helm.HelmChart;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.kubernetes.Releases.Release;
import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.http.HttpSettingsException;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.Optional;

/** Gets the chart of a release from the manifest's files, a URL, a repository or an OCI registry. */
public record Charts(Http http) {
    private static final String DATA = "data:";

    /** @throws OperatorException of a kind that is retried only if the cause may go away by itself */
    public HelmChart of(Release release) {
        var chart = release.chart();
        if (chart.startsWith(DATA)) {
            return new HelmChart.Archive(Base64.getDecoder().decode(chart.substring(chart.indexOf(',') + 1)));
        }
        var indexed = !chart.contains("://") && !isOci(release.repository());
        var url = chart.contains("://")
                ? chart
                : indexed ? release.repository() : release.repository().replaceFirst("/*$", "/") + chart;
        var login = Optional.of(release.username().reveal())
                .filter(user -> !user.isEmpty())
                .map(user -> new Secret(Http.basic(user, release.password().reveal())));
        var requests = new ChartRequests(release.insecure() ? http.insecure() : http, login, release.version());
        try {
            return indexed ? fromRepository(requests, ChartRequests.url(url), release) : from(requests, url, release);
        } catch (ChartException e) {
            throw failure(release, url, e.kind(), e, e.next());
        } catch (HttpSettingsException e) {
            throw failure(
                    release,
                    url,
                    FailureKind.CREDENTIALS,
                    e,
                    "correct the worker's environment and restart it, then retry");
        } catch (IOException e) {
            throw failure(
                    release,
                    url,
                    FailureKind.RUNTIME,
                    e,
                    "check the server and the worker's network connection to it, then retry");
        }
    }

    /** As in Helm, credentials are not passed to another server that the index points to. */
    private static HelmChart fromRepository(ChartRequests requests, URI repository, Release release)
            throws IOException, ChartException {
        var url = RepositoryIndex.locate(requests, repository, release.chart());
        var server = ChartRequests.url(url.toString().replaceFirst("^(?i)oci:", "https:"));
        return from(Http.sameOrigin(repository, server) ? requests : requests.anonymous(), url.toString(), release);
    }

    private static HelmChart from(ChartRequests requests, String url, Release release)
            throws IOException, ChartException {
        if (!isOci(url)) {
            return archive(requests.file(ChartRequests.url(url), "application/gzip,application/octet-stream"));
        }
        var chart = new OciChart(requests, url, release.insecure());
        try {
            return archive(chart.pull());
        } catch (ChartException e) {
            if (e.kind() == FailureKind.CREDENTIALS && requests.login().isEmpty() && chart.usesTls()) {
                // The worker's user may have logged in, or may have a credential helper.
                return new HelmChart.InRegistry(url, release.version(), release.insecure());
            }
            throw e;
        }
    }

    private static HelmChart archive(byte[] content) throws ChartException {
        if (content.length < 2 || content[0] != 0x1f || content[1] != (byte) 0x8b) {
            throw ChartException.wrong("the download is not a packaged chart (.tgz)");
        }
        return new HelmChart.Archive(content);
    }

    private static boolean isOci(String url) {
        return url.matches("(?i)oci://.*");
    }

    private static OperatorException failure(
            Release release, String url, FailureKind kind, Exception cause, String next) {
        return kind.error(
                "download the chart of Helm release " + release.namespace() + "/" + release.name(),
                Http.withoutSecrets(url),
                String.valueOf(cause.getMessage()),
                next,
                cause);
    }
}
