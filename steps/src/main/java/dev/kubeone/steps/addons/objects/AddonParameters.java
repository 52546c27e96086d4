package dev.kubeone.steps.addons.objects;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.FreeValue.Place;
import dev.kubeone.steps.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves the template parameters of addons. */
final class AddonParameters {
    private AddonParameters() {}

    /**
     * Merges the global parameters, the addon's parameters from the credentials file, and those from the manifest.
     * Later sources take precedence. The values are input for {@link #planned} and {@link #open}.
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
        parameters.replaceAll(
                (name, written) -> FreeValue.of(Place.PARAMETER, name, written).explicit());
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

    /** Returns all values available to templates that are, or may be, secret references. */
    static List<FreeValue> references(Addons addons, FileBundle files) {
        var given = addons == null
                ? Stream.<Map<String, String>>of()
                : Stream.concat(
                        Stream.of(addons.globalParams()),
                        addons.addons().stream().map(Addons.Addon::params));
        return Stream.concat(given, Stream.of(files.templateSecrets()))
                .flatMap(parameters -> parameters.entrySet().stream())
                .map(parameter -> FreeValue.of(Place.PARAMETER, parameter.getKey(), parameter.getValue()))
                .filter(value -> value.kind() != FreeValue.Kind.TEXT)
                .toList();
    }

    /** Returns the secrets that {@link #references} resolve to. */
    static Stream<Secret> secrets(Addons addons, FileBundle files, Secrets secrets) {
        return references(addons, files).stream().flatMap(value -> secrets.resolve(value).stream());
    }

    /** Returns the text, or a placeholder for a reference. Sealing a secret again does not change its placeholder. */
    static String planned(String parameter) {
        var value = FreeValue.of(Place.PARAMETER, "", parameter);
        return value.kind() == FreeValue.Kind.REFERENCE && value.text().startsWith("sealed:") ? "sealed" : value.text();
    }

    /** Returns the value, resolving it if it is a secret reference. */
    static String open(String parameter, Secrets secrets) {
        return secrets.reveal(FreeValue.of(Place.PARAMETER, "", parameter));
    }
}
