package dev.kubeone.client.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A registry in memory, with the habits of a public service. Its private repositories start with {@code private/}. */
final class HostedRegistry implements AutoCloseable {
    static final String INDEX = "application/vnd.oci.image.index.v1+json";
    static final String PASSWORD = "{\"type\": \"service_account\"}";
    private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

    enum Service {
        /** Serves blobs from another origin, which rejects tokens. */
        DOCKER_HUB,
        /** Asks for a password instead of a token, and sends no digest header. */
        ECR,
        /** Names the scope "aws", and sends no digest header. */
        ECR_PUBLIC,
        /** Redirects to relative paths. */
        ARTIFACT_REGISTRY,
        /** Hides an index from a request that does not accept its type, and denies a push with a token for pulling. */
        GHCR,
        /** Names no scope in its challenge. */
        QUAY
    }

    final List<String> uploads = new CopyOnWriteArrayList<>();
    volatile int manifestStatus = 200;
    private final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
    private final Map<String, byte[]> manifests = new ConcurrentHashMap<>();
    private final Service service;
    private final HttpServer server = server(this::serve);
    private final HttpServer cdn = server(exchange -> respond(
            exchange,
            exchange.getRequestHeaders().containsKey("Authorization") ? 400 : 200,
            blobs.get(last(exchange))));

    HostedRegistry(Service service) throws IOException {
        this.service = service;
    }

    private static HttpServer server(HttpHandler handler) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", handler);
        server.start();
        return server;
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** Stores an index, and returns its digest. Each layer has its platform and position as content. */
    String add(String repository, String... platforms) {
        var entries = IntStream.range(0, platforms.length).mapToObj(n -> {
            var parts = (platforms[n] + "//").split("/", -1);
            var platform = "{\"os\": \"%s\", \"architecture\": \"%s\", \"variant\": \"%s\"}"
                    .formatted(parts[0], parts[1], parts[2]);
            var manifest = "{\"mediaType\": \"%s\", \"config\": {%s}, \"layers\": [{%s}]}"
                    .formatted(
                            MANIFEST, store(blobs, "", platform), store(blobs, "", "layer " + n + " " + platforms[n]));
            return "{%s, \"platform\": %s}".formatted(store(manifests, repository + "/", manifest), platform);
        });
        var index = "{\"mediaType\": \"%s\", \"manifests\": %s}".formatted(INDEX, entries.toList());
        manifests.put(repository + "/1", index.getBytes(UTF_8));
        store(manifests, repository + "/", index);
        return digest(index.getBytes(UTF_8));
    }

    private static String store(Map<String, byte[]> place, String prefix, String text) {
        var content = text.getBytes(UTF_8);
        place.put(prefix + digest(content), content);
        return "\"digest\": \"%s\", \"size\": %d".formatted(digest(content), content.length);
    }

    String digestOf(String repository) {
        return digest(manifests.get(repository + "/1"));
    }

    private static String digest(byte[] content) {
        return "sha256:" + Sha256.hex(content);
    }

    private void serve(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        var body = exchange.getRequestBody().readAllBytes();
        var authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        var known = authorization.equals(Http.basic("_json_key", PASSWORD));
        var repository = path.replaceFirst("^/v2/(.*?)/(manifests|blobs)/.*", "$1");
        var writes = exchange.getRequestMethod().matches("POST|PUT");
        if (path.equals("/token")) {
            var form = exchange.getRequestURI().getQuery() + URLDecoder.decode(new String(body, UTF_8), UTF_8);
            var token = (known || form.endsWith("refresh_token=identity") ? "user" : "anonymous")
                    + (form.contains("pull,push") ? "-push" : "");
            respond(exchange, 200, ("{\"token\": \"" + token + "\"}").getBytes(UTF_8));
        } else if (path.startsWith("/downloads/")) {
            respond(exchange, 200, blobs.get(last(exchange)));
        } else if (service == Service.ECR
                ? !known
                : !authorization.startsWith(repository.startsWith("private/") ? "Bearer user" : "Bearer ")) {
            exchange.getResponseHeaders().add("WWW-Authenticate", challenge(repository));
            respond(exchange, 401, "denied".getBytes(UTF_8));
        } else if (writes && service == Service.GHCR && !authorization.endsWith("-push")) {
            respond(exchange, 403, new byte[0]);
        } else if (writes) {
            write(exchange, repository, body);
        } else if (path.contains("/manifests/")) {
            manifest(exchange, repository);
        } else {
            blob(exchange);
        }
    }

    private String challenge(String repository) {
        var bearer = "Bearer realm=\"http://" + host() + "/token\",service=\"hosted\"";
        return switch (service) {
            case ECR -> "Basic realm=\"https://ecr/\",service=\"ecr.amazonaws.com\"";
            case ECR_PUBLIC -> bearer + ",scope=\"aws\"";
            case QUAY -> bearer;
            default -> bearer + ",scope=\"repository:" + repository + ":pull\"";
        };
    }

    private void write(HttpExchange exchange, String repository, byte[] body) throws IOException {
        if (exchange.getRequestMethod().equals("POST")) {
            var origin = service == Service.ARTIFACT_REGISTRY ? "" : "http://" + host();
            exchange.getResponseHeaders()
                    .add(
                            "Location",
                            origin + "/v2/" + repository + "/blobs/uploads/1"
                                    + (origin.isEmpty() ? "" : "?state=a%3D"));
            respond(exchange, 202, new byte[0]);
        } else if (exchange.getRequestURI().getPath().contains("/manifests/")) {
            manifests.put(repository + "/" + last(exchange), body);
            respond(exchange, 201, new byte[0]);
        } else {
            blobs.put(digest(body), body);
            uploads.add(new String(body, UTF_8));
            respond(
                    exchange,
                    exchange.getRequestURI().getQuery().endsWith("digest=" + digest(body)) ? 201 : 400,
                    new byte[0]);
        }
    }

    private void manifest(HttpExchange exchange, String repository) throws IOException {
        var content = manifests.get(repository + "/" + last(exchange));
        if (content == null
                || (service == Service.GHCR
                        && !exchange.getRequestHeaders().getFirst("Accept").contains(INDEX))) {
            respond(exchange, 404, new byte[0]);
            return;
        }
        exchange.getResponseHeaders()
                .add("Content-Type", new String(content, UTF_8).contains(INDEX) ? INDEX : MANIFEST);
        if (service != Service.ECR && service != Service.ECR_PUBLIC) {
            exchange.getResponseHeaders().add("Docker-Content-Digest", digest(content));
        }
        respond(exchange, manifestStatus, content);
    }

    private void blob(HttpExchange exchange) throws IOException {
        var content = blobs.get(last(exchange));
        if (content == null) {
            respond(exchange, 404, new byte[0]);
        } else if (service == Service.DOCKER_HUB || service == Service.ARTIFACT_REGISTRY) {
            var origin = service == Service.DOCKER_HUB
                    ? "http://127.0.0.1:" + cdn.getAddress().getPort()
                    : "";
            exchange.getResponseHeaders().add("Location", origin + "/downloads/" + last(exchange));
            respond(exchange, service == Service.DOCKER_HUB ? 307 : 302, new byte[0]);
        } else {
            respond(exchange, 200, content);
        }
    }

    private static String last(HttpExchange exchange) {
        return exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        var empty = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, empty ? -1 : body.length);
        if (!empty) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        cdn.stop(0);
    }
}
