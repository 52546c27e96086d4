package dev.kubeone.activities.charts;

import dev.kubeone.helm.ChartVersions;
import dev.kubeone.helm.HelmFailedException;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.http.Http;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpResponse;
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
    private static final int LARGEST_MEGABYTES = 200;

    ChartRequests anonymous() {
        return new ChartRequests(http, Optional.empty(), version);
    }

    HttpResponse<byte[]> get(URI url, Optional<Secret> authorization, String accept) throws IOException {
        var headers = new HashMap<>(Map.of("Accept", accept, "User-Agent", "kubeone-worker"));
        authorization.ifPresent(value -> headers.put("Authorization", value.reveal()));
        return http.get(url, headers, LONGEST, LARGEST_MEGABYTES);
    }

    /** Downloads a file with the release's credentials. */
    byte[] file(URI url, String accept) throws IOException, ChartException {
        return body(get(url, login, accept));
    }

    /** Returns the body of a successful response. That of an error is not shown, because it may echo credentials. */
    byte[] body(HttpResponse<byte[]> response) throws IOException, ChartException {
        var status = response.statusCode();
        var why = shown(response.uri()) + " returned HTTP " + status;
        if (status == 200) {
            return response.body();
        }
        if (status == 401 || status == 403) {
            var sent = login.isPresent()
                    && response.request().headers().firstValue("Authorization").isPresent();
            throw new ChartException(
                    FailureKind.CREDENTIALS,
                    why,
                    sent
                            ? "check that the release's auth is valid and may read this chart, then retry"
                            : "check the chart's name and set the release's auth, which is sent only to the server that the manifest names");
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
            return new URI(text.replace(" ", "%20"));
        } catch (URISyntaxException e) {
            throw ChartException.wrong(withoutSecrets(text) + " is not a valid URL: " + e.getReason());
        }
    }

    static String shown(URI url) {
        return withoutSecrets(url.toString());
    }

    static String withoutSecrets(String url) {
        return url.replaceFirst("\\?.*", "").replaceFirst("//[^/]*@", "//");
    }
}
