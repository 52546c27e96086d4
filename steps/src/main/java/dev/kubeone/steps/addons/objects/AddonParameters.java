package dev.kubeone.steps.addons.objects;

import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.steps.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves the template parameters of addons. */
final class AddonParameters {
    private AddonParameters() {}

    /** Returns the manifest entry of an addon. */
    static Optional<Addons.Addon> named(Addons addons, String name) {
        return addons.addons().stream()
                .filter(addon -> addon.name().equals(name))
                .findFirst();
    }

    /**
     * Merges the global parameters, the addon's parameters from the credentials file, and those from the manifest.
     * Later sources take precedence.
     *
     * @param secrets the secrets that templates use, by path
     * @param called matches the addon's name
     */
    static Map<String, String> of(Addons addons, Map<String, String> secrets, Predicate<String> called) {
        if (addons == null) {
            return Map.of();
        }
        var parameters = new TreeMap<>(addons.globalParams());
        below(secrets, "Params/").forEach((path, reference) -> {
            var end = path.indexOf('/');
            if (called.test(path.substring(0, end))) {
                parameters.put(path.substring(end + 1), reference);
            }
        });
        addons.addons().stream()
                .filter(addon -> called.test(addon.name()))
                .forEach(addon -> parameters.putAll(addon.params()));
        return parameters;
    }

    /** Returns the secrets under a path prefix, keyed by the rest of the path. */
    static Map<String, String> below(Map<String, String> secrets, String path) {
        var found = new TreeMap<String, String>();
        secrets.forEach((name, reference) -> {
            if (name.startsWith(path)) {
                found.put(name.substring(path.length()), reference);
            }
        });
        return found;
    }

    /** Returns all secret references available to templates. */
    static List<String> references(Addons addons, FileBundle files) {
        var given = addons == null
                ? Stream.<String>of()
                : Stream.concat(
                        addons.globalParams().values().stream(),
                        addons.addons().stream().flatMap(addon -> addon.params().values().stream()));
        return Stream.concat(given, files.templateSecrets().values().stream())
                .filter(text -> SecretRef.parse(text).isPresent())
                .toList();
    }

    /**
     * Returns the value used for planning. Sealing a secret again changes its text, which would appear as a difference.
     */
    static String planned(String parameter) {
        return SecretRef.parse(parameter)
                .filter(reference -> reference.source() == SecretRef.Source.SEALED)
                .map(reference -> "sealed")
                .orElse(parameter);
    }

    /** Returns the value, resolving it if it is a secret reference. */
    static String open(String parameter, Secrets secrets) {
        return SecretRef.parse(parameter).isPresent()
                ? secrets.resolve(parameter).reveal()
                : parameter;
    }
}
