package dev.kubeone.transfer.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.json.Json;
import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.registry.RegistryException.Reason;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Answers the challenges of one repository. Tokens are never shared, because callers have different credentials. */
final class RegistryAccess {
    static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Pattern PARAMETER = Pattern.compile("(\\w+)=(?:\"([^\"]*)\"|([^,\\s]*))");

    private final Http http;
    private final RegistryLogin login;
    private final String repository;
    private final boolean insecure;
    private boolean pushes;
    private String authorization = "";

    RegistryAccess(Http http, RegistryLogin login, String repository, boolean insecure) {
        this.http = http;
        this.login = login;
        this.repository = repository;
        this.insecure = insecure;
    }

    /** Some registries deny a push with a token for pulling, without another challenge. */
    void requestPush() {
        pushes = true;
    }

    Map<String, String> headers(String name, String value) {
        return headers(name, value, authorization);
    }

    private static Map<String, String> headers(String name, String value, String authorization) {
        var headers = new HashMap<>(Map.of(name, value, "User-Agent", "kubeone"));
        if (!authorization.isEmpty()) {
            headers.put("Authorization", authorization);
        }
        return headers;
    }

    /** @param challenge a {@code WWW-Authenticate} header */
    void answer(String challenge) throws IOException {
        var credentials = login.find().orElse(new RegistryLogin.Credentials("", ""));
        authorization = challenge.matches("(?i)bearer .*")
                ? "Bearer " + token(parameters(challenge), credentials)
                : credentials.authorization();
    }

    private static Map<String, String> parameters(String challenge) {
        var parameters = new HashMap<String, String>();
        PARAMETER
                .matcher(challenge)
                .results()
                .forEach(each -> parameters.put(
                        each.group(1).toLowerCase(Locale.ROOT),
                        Objects.requireNonNullElse(each.group(2), each.group(3))));
        return parameters;
    }

    private String token(Map<String, String> challenge, RegistryLogin.Credentials credentials) throws IOException {
        var realm = challenge.getOrDefault("realm", "");
        if (!insecure && !realm.startsWith("https://")) {
            throw new RegistryException(
                    Reason.PLAIN_HTTP,
                    "the registry's token service " + Http.withoutSecrets(realm) + " does not use TLS");
        }
        var pull = "repository:" + repository + ":pull";
        var form = "service=" + encoded(challenge.getOrDefault("service", "")) + "&scope="
                + encoded(pushes ? pull + ",push" : challenge.getOrDefault("scope", pull));
        var response = credentials.refreshToken().isEmpty()
                ? http.get(
                        Http.url(realm + (realm.contains("?") ? "&" : "?") + form),
                        headers("Accept", "application/json", credentials.authorization()),
                        LIMIT,
                        1)
                : http.send(
                        "POST",
                        Http.url(realm),
                        headers("Content-Type", "application/x-www-form-urlencoded", ""),
                        BodyPublishers.ofString(form + "&client_id=kubeone&grant_type=refresh_token&refresh_token="
                                + encoded(credentials.refreshToken())),
                        LIMIT);
        var issued = json(response);
        return Stream.of("token", "access_token")
                .map(field -> issued.path(field).asText(""))
                .filter(value -> value.matches("\\p{Graph}+"))
                .findFirst()
                .orElseThrow(() -> new IOException(Http.withoutSecrets(realm) + " returned no token"));
    }

    /** Returns the body of a successful response. */
    static JsonNode json(HttpResponse<byte[]> response) throws IOException {
        if (response.statusCode() != 200) {
            throw RegistryException.of(response);
        }
        try {
            return Json.MAPPER.readTree(response.body());
        } catch (JsonProcessingException e) {
            // Without the cause, which may quote a token.
            throw new RegistryException(
                    Reason.INVALID,
                    Http.withoutSecrets(response.uri().toString())
                            + " did not return JSON, so it is not an OCI registry");
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
