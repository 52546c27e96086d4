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

/** What the manifest says for the templates of addons. */
final class AddonParameters {
    private AddonParameters() {}

    /** What is said of the addon of this name. */
    static Optional<Addons.Addon> named(Addons addons, String name) {
        return addons.addons().stream()
                .filter(addon -> addon.name().equals(name))
                .findFirst();
    }

    /**
     * Those of every addon, and over them its own: of the credentials file, then of the manifest.
     *
     * @param secrets those that templates use, by their path
     * @param called whether an addon of this name is meant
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

    /** The secrets whose path begins so, by what follows. */
    static Map<String, String> below(Map<String, String> secrets, String path) {
        var found = new TreeMap<String, String>();
        secrets.forEach((name, reference) -> {
            if (name.startsWith(path)) {
                found.put(name.substring(path.length()), reference);
            }
        });
        return found;
    }

    /** Whatever templates know that is a reference to a secret. */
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

    /** What stands in a plan for a value. The same secret sealed again is another text, which would be a difference. */
    static String planned(String parameter) {
        return SecretRef.parse(parameter)
                .filter(reference -> reference.source() == SecretRef.Source.SEALED)
                .map(reference -> "sealed")
                .orElse(parameter);
    }

    /** The value that is meant. */
    static String open(String parameter, Secrets secrets) {
        return SecretRef.parse(parameter).isPresent()
                ? secrets.resolve(parameter).reveal()
                : parameter;
    }
}
