package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.credentials.CredentialCatalog;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The configuration of a provider's controllers, in which {@code {{ .Credentials.NAME }}} stands for one of its credentials. */
public final class CloudConfig {
    private static final Pattern NAME = Pattern.compile("\\{\\{-?\\s*\\.Credentials\\.(\\w+)\\s*-?}}");

    private CloudConfig() {}

    /**
     * The text with the credentials in their places.
     *
     * @param credentials by the names of the provider's own programs; those that KubeOne gives its controllers are known, too
     * @throws OperatorException of kind CREDENTIALS that names the one that is missing
     */
    public static Secret of(Secret text, Map<String, String> credentials) {
        return new Secret(NAME.matcher(text.reveal())
                .replaceAll(name -> Matcher.quoteReplacement(value(name.group(1), credentials))));
    }

    private static String value(String name, Map<String, String> credentials) {
        return Optional.ofNullable(credentials.get(name))
                .or(() -> credentials.keySet().stream()
                        .filter(own -> renamed(own, name))
                        .map(credentials::get)
                        .findFirst())
                .orElseThrow(() -> new OperatorException(
                        FailureKind.CREDENTIALS,
                        "render the cloud provider configuration",
                        "",
                        "it references .Credentials." + name + ", which is not set",
                        "set it in the credentials file or the environment, then start the run again"));
    }

    private static boolean renamed(String own, String name) {
        var catalog = CredentialCatalog.bundled();
        return catalog.providers().stream()
                .flatMap(provider -> catalog.needs(provider).stream())
                .map(needs -> needs.machineController().get(own))
                .anyMatch(name::equals);
    }
}
