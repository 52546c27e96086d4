package dev.kubeone.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kubeone.testing.DevServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Serves the lab's images from a second registry that requires tokens, as Docker Hub's private repositories do. Its token service follows
 * the distribution specification: GET with a password, or POST with a password or a refresh token.
 */
final class TokenRegistry implements AutoCloseable {
    static final String USER = "robot";
    static final String PASSWORD = "mark3r-of-the-password";
    static final String REFRESH_TOKEN = "mark3r-of-the-\"refresh\"-token";

    static final String IMAGE = "gzip/pause:3.10";

    private static final Path CACHE = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"));
    private static final JsonMapper JSON = new JsonMapper();

    private final Path key;
    private final Path certificate;
    private final String address;
    private final HttpServer tokens;
    private final Program registry;

    /** @param gateway this machine's address in the lab's network */
    TokenRegistry(Path directory, String gateway) throws IOException {
        Program.run(
                        Map.of(),
                        Checkout.ROOT.resolve("lab/lib/push-image.py").toString(),
                        CACHE.resolve("images/pause_3.10.tar").toString(),
                        "http://127.0.0.1:" + System.getenv().getOrDefault("LAB_REGISTRY_PORT", "5000"),
                        IMAGE)
                .mustSucceed();
        key = directory.resolve("token.key");
        certificate = directory.resolve("token.crt");
        Program.run(
                        Map.of(),
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-subj",
                        "/CN=tokens",
                        "-keyout",
                        key.toString(),
                        "-out",
                        certificate.toString())
                .mustSucceed();
        tokens = HttpServer.create(new InetSocketAddress(gateway, 0), 0);
        tokens.createContext("/token", this::issue);
        tokens.start();
        address = gateway + ":" + DevServer.freePort();
        var configuration = Files.writeString(directory.resolve("registry.yaml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: '%s'}, maintenance: {readonly: {enabled: true}}}
                http: {addr: '%s'}
                auth: {token: {realm: 'http://%s:%d/token', service: lab, issuer: lab, rootcertbundle: '%s'}}
                """.formatted(
                CACHE.resolve("registry"), address, gateway, tokens.getAddress().getPort(), certificate));
        registry = Program.start(
                Map.of(),
                List.of(CACHE.resolve("build/registry/docker-registry").toString(), "serve", configuration.toString()));
        Awaitility.await("the registry").until(() -> registry.text().contains("listening on"));
    }

    String address() {
        return address;
    }

    private void issue(HttpExchange exchange) throws IOException {
        var post = exchange.getRequestMethod().equals("POST");
        var form = Stream.of((post
                                ? new String(exchange.getRequestBody().readAllBytes(), UTF_8)
                                : exchange.getRequestURI().getRawQuery())
                        .split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(
                        pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8), (first, any) -> first));
        var basic = "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));
        var known = REFRESH_TOKEN.equals(form.get("refresh_token"))
                || (USER.equals(form.get("username")) && PASSWORD.equals(form.get("password")))
                || basic.equals(exchange.getRequestHeaders().getFirst("Authorization"));
        var body = JSON.writeValueAsBytes(
                known
                        ? Map.of("access_token", token(form.get("scope").split(":", 3)[1]))
                        : Map.of("details", "incorrect username or password"));
        exchange.sendResponseHeaders(known ? 200 : 401, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private String token(String repository) throws IOException {
        var encoder = Base64.getUrlEncoder().withoutPadding();
        var access = List.of(Map.of("type", "repository", "name", repository, "actions", List.of("pull")));
        var signed = encoder.encodeToString(
                        JSON.writeValueAsBytes(Map.of("alg", "RS256", "x5c", List.of(base64(certificate)))))
                + "."
                + encoder.encodeToString(JSON.writeValueAsBytes(Map.of(
                        "iss", "lab", "aud", "lab", "exp", Instant.now().getEpochSecond() + 300, "access", access)));
        try {
            var signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(KeyFactory.getInstance("RSA")
                    .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(base64(key)))));
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + encoder.encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IOException("could not sign a token", e);
        }
    }

    private static String base64(Path pem) throws IOException {
        return Files.readString(pem).replaceAll("-----.*-----|\\s", "");
    }

    @Override
    public void close() {
        registry.close();
        tokens.stop(0);
    }
}
