package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Substitutes credentials for the {@code {{ .Credentials.NAME }}} placeholders in a cloud provider configuration. */
public final class CloudConfig {
    private static final Pattern NAME = Pattern.compile("\\{\\{-?\\s*\\.Credentials\\.(\\w+)\\s*-?}}");

    private CloudConfig() {}

    /**
     * Returns the text with its placeholders replaced.
     *
     * @param credentials by the names that the provider's tools use; KubeOne's controller names are also accepted
     * @throws OperatorException of kind CREDENTIALS if a referenced credential is missing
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
                .orElseThrow(() -> FailureKind.CREDENTIALS.error(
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
