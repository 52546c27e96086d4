package dev.kubeone.activities.charts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.workflows.http.Http;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Pulls one chart with the OCI distribution protocol. The ORAS library is unsuitable, because it shares tokens among all
 * callers in a process, whatever their credentials, and cannot authenticate to a proxy.
 */
final class OciChart {
    private static final Pattern REFERENCE =
            Pattern.compile("(?i:oci)://([^/@]+)/([a-z0-9][a-z0-9._/-]*)(?::([\\w.+-]+))?(?:@(sha256:[0-9a-f]{64}))?");
    private static final Pattern EXACT = Pattern.compile("v?\\d+\\.\\d+\\.\\d+([-+][\\p{Alnum}.+-]+)?");
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=(?:\"([^\"]*)\"|([^,\\s]*))");
    private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>\\s*;\\s*rel=\"?next");
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    private static final String JSON_TYPE = "application/json";
    private static final Set<String> CHART_LAYERS =
            Set.of("application/vnd.cncf.helm.chart.content.v1.tar+gzip", "application/tar+gzip");
    private static final int MOST_PAGES = 1000;
    private static final JsonMapper JSON = new JsonMapper();

    private final ChartRequests requests;
    private final boolean insecure;
    private final String host;
    private final String repository;
    private final String tag;
    private final String digest;
    private String scheme = "https";
    private Optional<Secret> authorization = Optional.empty();

    /** @param insecure whether the registry may use plain HTTP */
    OciChart(ChartRequests requests, String url, boolean insecure) throws ChartException {
        var parts = REFERENCE.matcher(url);
        if (!parts.matches()) {
            throw ChartException.wrong(
                    "the URL must have the form oci://HOST/PATH[:TAG][@DIGEST], with a lowercase path");
        }
        this.requests = requests;
        this.insecure = insecure;
        this.host = parts.group(1).equals("docker.io") ? "registry-1.docker.io" : parts.group(1);
        this.repository = parts.group(2);
        this.tag = Objects.requireNonNullElse(parts.group(3), "");
        this.digest = Objects.requireNonNullElse(parts.group(4), "");
    }

    boolean usesTls() {
        return scheme.equals("https");
    }

    byte[] pull() throws IOException, ChartException {
        // Tags cannot contain a plus sign, so Helm pushes it as an underscore.
        var manifest = get("manifests/" + (digest.isEmpty() ? version().replace('+', '_') : digest), MANIFEST);
        var content = requests.body(manifest);
        if (!digest.isEmpty()) {
            verify(content, digest);
        }
        var layer = json(manifest)
                .path("layers")
                .valueStream()
                .filter(each -> CHART_LAYERS.contains(each.path("mediaType").asText()))
                .map(each -> each.path("digest").asText())
                .findFirst()
                .orElseThrow(() -> ChartException.wrong("the artifact is not a Helm chart"));
        var archive = requests.body(get("blobs/" + layer, "*/*"));
        verify(archive, layer);
        return archive;
    }

    private String version() throws IOException, ChartException {
        if (!tag.isEmpty()) {
            return requests.version().isEmpty() ? tag : requests.select(List.of(tag.replace('_', '+')));
        }
        return EXACT.matcher(requests.version()).matches() ? requests.version() : requests.select(versions());
    }

    private List<String> versions() throws IOException, ChartException {
        var versions = new ArrayList<String>();
        var path = "tags/list";
        for (var n = 0; n < MOST_PAGES; n++) {
            var page = get(path, JSON_TYPE);
            json(page).path("tags").forEach(each -> versions.add(each.asText().replace('_', '+')));
            var next = NEXT_PAGE.matcher(page.headers().firstValue("Link").orElse(""));
            if (!next.find()) {
                return versions;
            }
            path = "tags/list?" + ChartRequests.url(next.group(1)).getRawQuery();
        }
        throw ChartException.wrong(
                "the chart has more than " + MOST_PAGES + " pages of tags; specify an exact version");
    }

    private HttpResponse<byte[]> get(String path, String accept) throws IOException, ChartException {
        var response = send(path, accept);
        var challenge = response.headers().firstValue("WWW-Authenticate");
        // A server that the registry redirects to must not receive credentials.
        if (response.statusCode() != 401 || challenge.isEmpty() || !Http.sameOrigin(url(path), response.uri())) {
            return response;
        }
        authorization =
                challenge.get().matches("(?i)bearer .*") ? Optional.of(token(challenge.get())) : requests.login();
        return send(path, accept);
    }

    private HttpResponse<byte[]> send(String path, String accept) throws IOException, ChartException {
        try {
            return requests.get(url(path), authorization, accept);
        } catch (IOException e) {
            if (!usesTls() || !isPlainHttp(e)) {
                throw e;
            }
            if (!insecure) {
                throw new ChartException(
                        FailureKind.MANIFEST,
                        "the registry does not use TLS",
                        "cancel the run, set insecure: true on the release to allow plain HTTP, and apply again");
            }
            scheme = "http";
            return send(path, accept);
        }
    }

    private static boolean isPlainHttp(IOException e) {
        return e.getCause() instanceof SSLException failed
                && String.valueOf(failed.getMessage()).contains("plaintext");
    }

    private URI url(String path) throws ChartException {
        return ChartRequests.url(scheme + "://" + host + "/v2/" + repository + "/" + path);
    }

    /** Exchanges the credentials, if any, for a token that may only pull this chart. */
    private Secret token(String challenge) throws IOException, ChartException {
        var parameters = new HashMap<String, String>();
        PARAMETER
                .matcher(challenge)
                .results()
                .forEach(each -> parameters.put(
                        each.group(1).toLowerCase(Locale.ROOT),
                        Objects.requireNonNullElse(each.group(2), each.group(3))));
        var realm = parameters.getOrDefault("realm", "");
        if (!insecure && !realm.startsWith("https://")) {
            throw new ChartException(
                    FailureKind.MANIFEST,
                    "the registry's token service " + ChartRequests.withoutSecrets(realm) + " does not use TLS",
                    "correct the realm in the registry's configuration and retry, or set insecure: true on the release");
        }
        var url = ChartRequests.url(realm + (realm.contains("?") ? "&" : "?")
                + "service=" + encoded(parameters.getOrDefault("service", ""))
                + "&scope=" + encoded(parameters.getOrDefault("scope", "repository:" + repository + ":pull")));
        var issued = json(requests.get(url, requests.login(), JSON_TYPE));
        var token = Stream.of("token", "access_token")
                .map(field -> issued.path(field).asText(""))
                .filter(value -> value.matches("\\p{Graph}+"))
                .findFirst()
                .orElseThrow(() -> new IOException(ChartRequests.shown(url) + " returned no token"));
        return new Secret("Bearer " + token);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private JsonNode json(HttpResponse<byte[]> response) throws IOException, ChartException {
        try {
            return JSON.readTree(requests.body(response));
        } catch (JsonProcessingException e) {
            // Without the cause, which may quote a token.
            throw ChartException.wrong(
                    ChartRequests.shown(response.uri()) + " did not return JSON, so it is not an OCI registry");
        }
    }

    private static void verify(byte[] content, String wanted) throws IOException {
        var algorithm = wanted.startsWith("sha512:") ? "512" : "256";
        try {
            var actual = "sha" + algorithm + ":"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-" + algorithm)
                                    .digest(content));
            if (!actual.equals(wanted)) {
                throw new IOException("the registry returned content with digest " + actual + " instead of " + wanted);
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-" + algorithm + " is unavailable", e);
        }
    }
}
