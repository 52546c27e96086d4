package dev.kubeone.client.manifest;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.credentials.CredentialCatalog;
import dev.kubeone.model.credentials.CredentialSources;
import dev.kubeone.model.credentials.CredentialsFile;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.schema.Findings;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** What templates of addons use of the credentials file and the environment, by the names in {@link FileBundle}. */
final class TemplateSecrets {
    private TemplateSecrets() {}

    /**
     * Credentials of providers only where a file of the addons folder names them, or a component that the manifest asks for
     * by its name; of the credentials file whatever is said to be for addons.
     *
     * @param addons of the manifest, or null
     * @param file what the credentials file holds, by name
     * @throws OperatorException of kind CREDENTIALS that names what is wrong, never a value
     */
    static Map<String, String> of(Addons addons, Map<String, String> file, ConsoleContext around) {
        var found = new TreeMap<String, String>();
        if (addons == null || !addons.enable()) {
            return found;
        }
        var sources = new CredentialSources(file, around.environment());
        var atHand = new TreeMap<String, String>();
        CredentialCatalog.bundled()
                .names()
                .forEach(name -> sources.value(name).ifPresent(value -> atHand.put(name, value)));
        if (!atHand.isEmpty()) {
            atHand.keySet().retainAll(named(addons, atHand.keySet()));
            atHand.forEach((name, value) -> put(found, "Credentials/" + name, value));
        }
        read(file, CredentialsFile.CUSTOM, CredentialsFile::read)
                .forEach((name, value) -> put(found, "CustomCredentials/" + name, value));
        read(file, CredentialsFile.ADDON_PARAMETERS, CredentialsFile::readNested)
                .forEach((addon, parameters) -> {
                    requireOnce(addons, addon, parameters);
                    parameters.forEach((name, value) -> put(found, "Params/" + addon + "/" + name, value));
                });
        return found;
    }

    /** A component that reads the provider's credentials gets them in another way. */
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
            Map<String, String> file, String name, BiFunction<String, Findings, Optional<Map<String, T>>> reader) {
        var text = file.getOrDefault(name, "");
        return text.isBlank()
                ? Map.of()
                : reader.apply(text, new Findings())
                        .orElseThrow(() -> failure(
                                name + " is not YAML with texts by their names",
                                "write it as KubeOne does: " + name + ": |, and the names below"));
    }

    private static void requireOnce(Addons addons, String name, Map<String, String> parameters) {
        addons.addons().stream()
                .filter(addon -> addon.name().equals(name))
                .flatMap(addon -> addon.params().keySet().stream())
                .filter(parameters::containsKey)
                .findFirst()
                .ifPresent(twice -> {
                    throw failure(
                            "the addon " + name + " has the parameter " + twice + " here and in the manifest",
                            "keep one of the two");
                });
    }

    private static OperatorException failure(String why, String next) {
        return new OperatorException(
                new Failure(FailureKind.CREDENTIALS, "read the credentials", "the credentials file", why, next));
    }
}
