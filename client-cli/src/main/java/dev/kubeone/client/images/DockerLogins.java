package dev.kubeone.client.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.json.Json;
import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.registry.RegistryLogin.Credentials;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The credentials that {@code docker login} or {@code podman login} has stored, in a file or with a credential helper. */
final class DockerLogins {
    private static final String DOCKER_HUB = "https://index.docker.io/v1/";
    private static final int HELPER_SECONDS = 60;

    private final ConsoleContext console;
    private final Map<String, Optional<Credentials>> known = new HashMap<>();

    DockerLogins(ConsoleContext console) {
        this.console = console;
    }

    /** Calls a helper once for each registry, because it may prompt. */
    synchronized Optional<Credentials> of(String host) throws IOException {
        if (!known.containsKey(host)) {
            var found = Optional.<Credentials>empty();
            for (var file : files()) {
                found = found.isEmpty() && Files.exists(file) ? read(file, host) : found;
            }
            known.put(host, found);
        }
        return Objects.requireNonNull(known.get(host));
    }

    private List<Path> files() {
        var named = place("REGISTRY_AUTH_FILE", "");
        var docker = place("DOCKER_CONFIG", "config.json").or(() -> place("HOME", ".docker/config.json"));
        return named.map(List::of)
                .orElseGet(
                        () -> Stream.concat(docker.stream(), place("XDG_RUNTIME_DIR", "containers/auth.json").stream())
                                .toList());
    }

    private Optional<Path> place(String variable, String below) {
        return Optional.of(console.environment(variable))
                .filter(value -> !value.isEmpty())
                .map(value -> Path.of(value, below));
    }

    private Optional<Credentials> read(Path file, String host) throws IOException {
        try {
            var config = Json.MAPPER.readTree(file.toFile());
            var helper = entry(config.path("credHelpers"), host)
                    .asText(config.path("credsStore").asText(""));
            var helped = helper.isEmpty() ? Optional.<Credentials>empty() : ask("docker-credential-" + helper, host);
            return helped.or(() -> stored(entry(config.path("auths"), host)));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            // Without the cause, which may quote a password.
            throw FailureKind.CREDENTIALS.error(
                    "read the registry logins",
                    file.toString(),
                    "the file is not a valid Docker configuration",
                    "correct or remove it, then run: docker login " + host);
        }
    }

    /** A key is a host, or a URL of it. */
    private static JsonNode entry(JsonNode entries, String host) {
        return entries.propertyStream()
                .filter(entry -> entry.getKey()
                        .replaceFirst("^https?://([^/]*).*", "$1")
                        .replaceFirst("^(index|registry-1)\\.docker\\.io$", "docker.io")
                        .equals(host))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Json.MAPPER.missingNode());
    }

    private static Optional<Credentials> stored(JsonNode entry) {
        var login = entry.path("auth").asText("").isEmpty()
                ? entry.path("username").asText("") + ":"
                        + entry.path("password").asText("")
                : new String(Base64.getMimeDecoder().decode(entry.path("auth").asText()), UTF_8);
        var header = login.equals(":") ? "" : "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
        return Optional.of(new Credentials(header, entry.path("identitytoken").asText("")))
                .filter(found -> !(found.authorization() + found.refreshToken()).isEmpty());
    }

    /** Public images need no login, so a helper that is missing or broken only causes a warning. */
    private Optional<Credentials> ask(String helper, String host) throws InterruptedIOException {
        try {
            var builder = new ProcessBuilder("env", helper, "get");
            builder.environment().putAll(console.environment());
            var process = builder.start();
            try {
                try (var input = process.getOutputStream()) {
                    input.write((host.equals("docker.io") ? DOCKER_HUB : host).getBytes(UTF_8));
                }
                if (!process.waitFor(HELPER_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("no response within " + HELPER_SECONDS + " s");
                }
                return answer(process);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            console.warn(helper + " failed, so its login for " + host + " is not used: "
                    + (e instanceof JsonProcessingException ? "it did not print JSON" : e.getMessage()));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static Optional<Credentials> answer(Process process) throws IOException {
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.exitValue() != 0) {
            if (output.contains("credentials not found")) {
                return Optional.empty();
            }
            throw new IOException((output + new String(process.getErrorStream().readAllBytes(), UTF_8)).strip());
        }
        var login = Json.MAPPER.readTree(output);
        var user = login.path("Username").asText("");
        var secret = login.path("Secret").asText("");
        return Optional.of(
                        user.equals("<token>")
                                ? new Credentials("", secret)
                                : new Credentials(Http.basic(user, secret), ""))
                .filter(any -> !secret.isEmpty());
    }
}
