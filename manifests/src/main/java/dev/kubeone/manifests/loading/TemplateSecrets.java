package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.credentials.CredentialSources;
import dev.kubeone.manifests.credentials.CredentialsFile;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.templates.TemplateFunctions;
import dev.kubeone.manifests.templates.TemplateInputs;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.WorkerSecrets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Collects the values that addon templates use from the credentials file and environment, keyed as in {@link
 * FileBundle}.
 */
final class TemplateSecrets {
    private TemplateSecrets() {}

    /**
     * Includes a provider credential only if an addon file or an explicitly listed component references it. Always
     * includes the addon entries of the credentials file.
     *
     * @param addons the manifest's addon settings, or null
     * @param file the entries of the credentials file
     * @throws OperatorException of kind CREDENTIALS; the message never contains a value
     */
    static Map<String, String> of(Addons addons, Map<String, String> file, Caller caller) {
        var found = new TreeMap<String, String>();
        if (addons == null || !addons.enable()) {
            return found;
        }
        var sources = new CredentialSources(file, caller.environment());
        var atHand = new TreeMap<String, String>();
        CredentialCatalog.bundled()
                .names()
                .forEach(name -> sources.value(name).ifPresent(value -> atHand.put(name, value)));
        if (!atHand.isEmpty()) {
            atHand.keySet().retainAll(named(addons, atHand.keySet()));
            atHand.forEach((name, value) -> put(found, "Credentials/" + name, value));
        }
        if (!addons.path().isEmpty()) {
            AddonFiles.texts(Path.of(addons.path())).values().stream()
                    .flatMap(TemplateFunctions::variables)
                    .filter(name -> !caller.environment(name).isEmpty())
                    .forEach(name -> put(found, TemplateInputs.ENVIRONMENT + name, variable(name, caller)));
        }
        read(file, CredentialsFile.CUSTOM, CredentialsFile::read)
                .forEach((name, value) -> put(found, "CustomCredentials/" + name, value));
        read(file, CredentialsFile.ADDON_PARAMETERS, CredentialsFile::readNested)
                .forEach((addon, parameters) -> {
                    requireOnce(addons, addon, parameters);
                    parameters.forEach((name, value) ->
                            put(found, "Params/" + addon + "/" + name, parameter(name, value, caller)));
                });
        return found;
    }

    /** A local worker inherits its own secret variables from the caller. */
    private static String variable(String name, Caller caller) {
        if (WorkerSecrets.of(caller.environment()).includes(name)) {
            throw FailureKind.CREDENTIALS.error(
                    "read the variable " + name + " for an addon",
                    "",
                    "it is one of the worker's own secrets",
                    "store the value in a separate variable");
        }
        return caller.environment(name);
    }

    /** As in KubeOne, {@code env:NAME} in the credentials file is a variable of the caller. */
    private static String parameter(String name, String written, Caller caller) {
        var value = FreeValue.of(FreeValue.Place.PARAMETER, "", written);
        if (value.kind() != FreeValue.Kind.REFERENCE || !value.text().startsWith("env:")) {
            return value.kind() == FreeValue.Kind.TEXT ? value.text() : written;
        }
        // The text may be a password, so the message omits it.
        return Optional.of(value.text().substring("env:".length()))
                .filter(caller.environment()::containsKey)
                .map(variable -> variable(variable, caller))
                .orElseThrow(() -> failure(
                        "parameter " + name + " references a variable that is not set",
                        "export the variable, or prefix the value with " + FreeValue.TEXT + " if it is plain text"));
    }

    /** Skips components that declare provider credentials, because those receive them separately. */
    private static Set<String> named(Addons addons, Collection<String> names) {
        var found = new TreeSet<String>();
        if (!addons.path().isEmpty()) {
            found.addAll(AddonsBundle.named(Path.of(addons.path()), names));
        }
        addons.addons().stream()
                .flatMap(addon -> ComponentCatalog.bundled().called(addon.name()).stream())
                .filter(component -> component.reads().isEmpty())
                .flatMap(component -> component.manifests().values().stream())
                .forEach(text -> names.stream().filter(text::contains).forEach(found::add));
        return found;
    }

    private static void put(Map<String, String> found, String path, String value) {
        found.put(FileBundle.TEMPLATES + path, value);
    }

    private static <T> Map<String, T> read(
            Map<String, String> file, String name, BiFunction<String, Diagnostics, Optional<Map<String, T>>> reader) {
        var text = file.getOrDefault(name, "");
        return text.isBlank()
                ? Map.of()
                : reader.apply(text, new Diagnostics())
                        .orElseThrow(() -> failure(
                                name + " is not a YAML map of strings",
                                "use the KubeOne format: \"" + name + ": |\" followed by indented entries"));
    }

    private static void requireOnce(Addons addons, String name, Map<String, String> parameters) {
        addons.addons().stream()
                .filter(addon -> addon.name().equals(name))
                .flatMap(addon -> addon.params().keySet().stream())
                .filter(parameters::containsKey)
                .findFirst()
                .ifPresent(twice -> {
                    throw failure(
                            "parameter " + twice + " of addon " + name + " is also set in the manifest",
                            "remove one of the definitions");
                });
    }

    private static OperatorException failure(String why, String next) {
        return FailureKind.CREDENTIALS.error("read the credentials", "the credentials file", why, next);
    }
}
