package dev.kubeone.transfer.registry;

import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.registry.RegistryException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** One repository of a registry, reached with the OCI distribution protocol. Not thread-safe. */
public final class OciRepository {
    private static final Duration LIMIT = RegistryAccess.LIMIT;
    private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>\\s*;\\s*rel=\"?next");
    private static final int MOST_PAGES = 1000;
    private static final int LARGEST_MEGABYTES = 20;

    /** An upload that is slower, in bytes per second, counts as stalled. */
    private static final int SLOWEST_UPLOAD = 50_000;

    /** How a registry is reached. */
    public enum Transport {
        TLS,
        /** Plain HTTP if the registry turns out not to use TLS. */
        TLS_OR_PLAIN,
        PLAIN
    }

    private final Http http;
    private final String base;
    private final RegistryAccess access;
    private Transport transport;

    public OciRepository(Http http, String host, String path, Transport transport, RegistryLogin login) {
        this.http = http;
        this.base = "://" + (host.equals("docker.io") ? "registry-1.docker.io" : host) + "/v2/" + path + "/";
        this.access = new RegistryAccess(http, login, path, transport != Transport.TLS);
        this.transport = transport;
    }

    /** Must be called before the first request to a repository that will be written. */
    public OciRepository forPushing() {
        access.requestPush();
        return this;
    }

    public boolean usesTls() {
        return transport != Transport.PLAIN;
    }

    /** @param reference a tag, or a digest, which is verified */
    public OciManifest manifest(String reference) throws IOException {
        var manifest = new OciManifest(get("manifests/" + reference, OciManifest.ACCEPTED));
        if (reference.contains(":") && !reference.equals(manifest.digest())) {
            throw new IOException(
                    "the registry returned content with digest " + manifest.digest() + " instead of " + reference);
        }
        return manifest;
    }

    /** Returns the digest of a manifest, or "" if there is none. */
    public String digest(String reference) throws IOException {
        var response = get("manifests/" + reference, OciManifest.ACCEPTED);
        return response.statusCode() == 404 ? "" : new OciManifest(response).digest();
    }

    public List<String> tags() throws IOException {
        var tags = new ArrayList<String>();
        var path = "tags/list";
        for (var n = 0; n < MOST_PAGES; n++) {
            var page = get(path, "application/json");
            RegistryAccess.json(page).path("tags").forEach(each -> tags.add(each.asText()));
            var next = NEXT_PAGE.matcher(page.headers().firstValue("Link").orElse(""));
            if (!next.find()) {
                return tags;
            }
            path = "tags/list?" + Http.url(next.group(1)).getRawQuery();
        }
        throw new RegistryException(
                Reason.INVALID, "there are more than " + MOST_PAGES + " pages of tags; specify an exact version");
    }

    /** Opens a blob. The caller verifies its digest. */
    public InputStream blob(String digest) throws IOException {
        var path = "blobs/" + digest;
        return expect(200, authorized(path, url -> http.open("GET", url, access.headers("Accept", "*/*"), LIMIT)))
                .body();
    }

    /** Copies a blob unless this repository has it. The registry verifies the digest. */
    public void copyBlob(String digest, long size, Supplier<InputStream> source) throws IOException {
        var present =
                authorized("blobs/" + digest, url -> http.open("HEAD", url, access.headers("Accept", "*/*"), LIMIT));
        if (present.statusCode() != 404) {
            expect(200, present).body().close();
            return;
        }
        var binary = "application/octet-stream";
        var started = expect(202, write("POST", "blobs/uploads/", binary, BodyPublishers.noBody()));
        var place = Http.redirected(
                started.uri(), started.headers().firstValue("Location").orElse(""));
        var upload = Http.url(place + (place.getRawQuery() == null ? "?" : "&") + "digest=" + digest);
        // The token is fresh, so the content is sent once.
        try (var content = source.get()) {
            var body = size == 0
                    ? BodyPublishers.noBody()
                    : BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> content), size);
            var headers = Http.sameOrigin(upload, started.uri())
                    ? access.headers("Content-Type", binary)
                    : Map.of("Content-Type", binary);
            expect(201, http.send("PUT", upload, headers, body, LIMIT.plusSeconds(size / SLOWEST_UPLOAD)));
        }
    }

    public void put(String reference, OciManifest manifest) throws IOException {
        var body = BodyPublishers.ofByteArray(manifest.content());
        expect(201, write("PUT", "manifests/" + reference, manifest.mediaType(), body));
    }

    private HttpResponse<byte[]> get(String path, String accept) throws IOException {
        return authorized(path, url -> http.get(url, access.headers("Accept", accept), LIMIT, LARGEST_MEGABYTES));
    }

    private HttpResponse<byte[]> write(String method, String path, String type, HttpRequest.BodyPublisher body)
            throws IOException {
        return authorized(path, url -> http.send(method, url, access.headers("Content-Type", type), body, LIMIT));
    }

    private interface Request<T> {
        HttpResponse<T> to(URI url) throws IOException;
    }

    /** Repeats a request after a challenge, which also comes when a token has expired. */
    private <T> HttpResponse<T> authorized(String path, Request<T> request) throws IOException {
        var response = send(path, request);
        var challenge = response.headers().firstValue("WWW-Authenticate");
        // A server that the registry redirects to must not receive credentials.
        if (response.statusCode() != 401 || challenge.isEmpty() || !Http.sameOrigin(url(path), response.uri())) {
            return response;
        }
        access.answer(challenge.get());
        return send(path, request);
    }

    private <T> HttpResponse<T> send(String path, Request<T> request) throws IOException {
        try {
            return request.to(url(path));
        } catch (IOException e) {
            if (!usesTls()
                    || !(e.getCause() instanceof SSLException failed)
                    || !String.valueOf(failed.getMessage()).contains("plaintext")) {
                throw e;
            }
            if (transport == Transport.TLS) {
                throw new RegistryException(Reason.PLAIN_HTTP, "the registry does not use TLS");
            }
            transport = Transport.PLAIN;
            return request.to(url(path));
        }
    }

    private URI url(String path) throws IOException {
        return Http.url((usesTls() ? "https" : "http") + base + path);
    }

    private static <T> HttpResponse<T> expect(int status, HttpResponse<T> response) throws RegistryException {
        if (response.statusCode() != status) {
            throw RegistryException.of(response);
        }
        return response;
    }
}
