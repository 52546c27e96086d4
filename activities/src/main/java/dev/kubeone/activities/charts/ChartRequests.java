package dev.kubeone.activities.charts;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.helm.ChartVersions;
import dev.kubeone.helm.HelmFailedException;
import dev.kubeone.hosts.Secret;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The requests for one chart.
 *
 * @param login the {@code Authorization} header of the release's credentials, or empty
 * @param version the release's version or range, or ""
 */
record ChartRequests(Http http, Optional<Secret> login, String version) {
    private static final Duration LONGEST = Duration.ofMinutes(2);

    /** The indexes of large repositories have tens of megabytes. */
    static final int LARGEST_MEGABYTES = InputLimit.CHART_DOWNLOAD.most() / 1_000_000;

    ChartRequests anonymous() {
        return new ChartRequests(http, Optional.empty(), version);
    }

    /** Downloads a file with the release's credentials. The body of an error is not shown, because it may echo them. */
    byte[] file(URI url, String accept) throws IOException, ChartException {
        var headers = new HashMap<>(Map.of("Accept", accept, "User-Agent", "kubeone-worker"));
        login.ifPresent(value -> headers.put("Authorization", value.reveal()));
        var response = http.get(url, headers, LONGEST, LARGEST_MEGABYTES);
        var status = response.statusCode();
        var why = shown(response.uri()) + " returned HTTP " + status;
        if (status == 200) {
            return response.body();
        }
        if (status == 401 || status == 403) {
            throw ChartException.denied(
                    why,
                    response.request().headers().firstValue("Authorization").isPresent());
        }
        if (status >= 500 || status == 408 || status == 429) {
            throw new IOException(why);
        }
        throw ChartException.wrong(why);
    }

    /** Selects the release's version. */
    String select(Collection<String> available) throws ChartException {
        try {
            return ChartVersions.select(version, available)
                    .orElseThrow(() -> ChartException.wrong(
                            version.isEmpty()
                                    ? "the chart has no stable version"
                                    : "the chart has no version that matches " + version));
        } catch (HelmFailedException e) {
            throw ChartException.wrong("could not select version " + version + ": " + e.getMessage());
        }
    }

    /** Parses a URL, which may come from a server. */
    static URI url(String text) throws ChartException {
        try {
            return Http.url(text);
        } catch (IOException e) {
            throw ChartException.wrong(String.valueOf(e.getMessage()));
        }
    }

    static String shown(URI url) {
        return Http.withoutSecrets(url.toString());
    }
}
