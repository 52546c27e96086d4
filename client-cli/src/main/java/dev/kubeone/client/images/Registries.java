package dev.kubeone.client.images;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.ImageNames;
import dev.kubeone.transfer.http.Http;
import dev.kubeone.transfer.http.HttpSettingsException;
import dev.kubeone.transfer.registry.OciManifest;
import dev.kubeone.transfer.registry.OciRepository;
import dev.kubeone.transfer.registry.OciRepository.Transport;
import dev.kubeone.transfer.registry.RegistryException;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Opens images with the user's proxies, CAs, logins and mirrors. */
final class Registries {
    private static final Pattern REFERENCE =
            Pattern.compile("([^/@]+)/([a-z0-9][a-z0-9._/-]*)(?::([\\w.-]+))?(?:@(sha256:[0-9a-f]{64}))?");

    private final Http http;
    private final DockerLogins logins;
    private final RegistriesConf conf;

    /** @param reference a tag or a digest */
    record Image(OciRepository repository, String reference) {}

    record Source(OciRepository repository, OciManifest root) {}

    Registries(ConsoleContext console) {
        http = Http.of(console.environment());
        try {
            http.tls();
        } catch (IOException e) {
            throw FailureKind.USAGE.error("copy images", "", FileFault.why(e), "correct the setting", e);
        }
        logins = new DockerLogins(console);
        conf = RegistriesConf.read(console);
    }

    /** Reads from the first mirror that has the image. */
    Source source(String name, boolean insecure) throws IOException {
        var places = conf.sources(ImageNames.fullName(name)).iterator();
        while (true) {
            var place = places.next();
            var image = open(place.image(), place.insecure() || insecure);
            try {
                return new Source(image.repository(), image.repository().manifest(image.reference()));
            } catch (IOException e) {
                if (!places.hasNext()) {
                    throw e;
                }
            }
        }
    }

    /** An image that has a tag and a digest is stored under the tag. */
    Image target(String name, boolean insecure) throws IOException {
        var full = ImageNames.fullName(name.replaceFirst("(:[^/:@]+)@.*", "$1"));
        var image = open(full, insecure || conf.insecure(full));
        return new Image(image.repository().forPushing(), image.reference());
    }

    private Image open(String name, boolean insecure) throws IOException {
        var parts = REFERENCE.matcher(name);
        if (!parts.matches()) {
            throw new IOException(name + " is not a valid image name");
        }
        var host = parts.group(1);
        return new Image(
                new OciRepository(
                        http, host, parts.group(2), insecure ? Transport.PLAIN : Transport.TLS, () -> logins.of(host)),
                Objects.requireNonNullElse(parts.group(4), parts.group(3)));
    }

    /** @param missing the kind of failure if the registry lacks the image */
    static OperatorException failure(IOException e, String image, FailureKind missing) {
        var why = FileFault.why(e);
        var again = "run the command again to resume";
        if (e instanceof HttpSettingsException setting) {
            return failure(
                    setting.isProxyLogin() ? FailureKind.CREDENTIALS : FailureKind.RUNTIME,
                    image,
                    why,
                    "correct the setting");
        }
        if (!(e instanceof RegistryException refused)) {
            return failure(FailureKind.RUNTIME, image, why, again);
        }
        var login = "docker login " + ImageNames.fullName(image).replaceFirst("/.*", "");
        return switch (refused.reason()) {
            case DENIED ->
                failure(
                        FailureKind.CREDENTIALS,
                        image,
                        "the registry denied access: " + why,
                        "check the image's name, or log in: " + login);
            case NOT_FOUND -> failure(missing, image, "image not found: " + why, "correct its name or version");
            case RATE_LIMITED ->
                failure(
                        FailureKind.RUNTIME,
                        image,
                        "the registry limits the rate of requests: " + why,
                        "wait or run " + login + ", then " + again);
            case PLAIN_HTTP ->
                failure(
                        FailureKind.RUNTIME,
                        image,
                        why,
                        "to allow plain HTTP, set insecure = true for the registry in $HOME/.config/containers/registries.conf");
            case BUSY, INVALID -> failure(FailureKind.RUNTIME, image, why, again);
        };
    }

    static OperatorException failure(FailureKind kind, String image, String why, String next) {
        return kind.error("copy an image", image, why, next);
    }
}
