package dev.kubeone.steps.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.step.ManagedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An EncryptionConfiguration without its secrets.
 *
 * @param keys a digest of each key, by provider and name: "secretbox:kubeone-1"
 * @param providers their types, in order
 */
record EncryptionFile(Set<String> resources, Map<String, String> keys, List<String> providers) {
    private static final String IDENTITY = "identity";

    /** A file that is missing or invalid has no keys, so that a restore replaces it. */
    static EncryptionFile of(String text) {
        var file = new EncryptionFile(new TreeSet<>(), new TreeMap<>(), new ArrayList<>());
        for (var entry : parsed(text).path("resources")) {
            entry.path("resources").forEach(resource -> file.resources.add(resource.asText()));
            entry.path("providers")
                    .forEach(provider ->
                            provider.fieldNames().forEachRemaining(type -> file.add(type, provider.path(type))));
        }
        return file;
    }

    private static JsonNode parsed(String text) {
        try {
            return Yaml.read(text);
        } catch (IllegalArgumentException invalid) {
            return JsonNodeFactory.instance.missingNode();
        }
    }

    private void add(String type, JsonNode provider) {
        if (provider.isNull()) {
            return;
        }
        providers.add(type);
        if (type.equals("kms")) {
            keys.put(name(type, provider), "");
        }
        provider.path("keys")
                .forEach(key -> keys.put(
                        name(type, key), ManagedFiles.digest(key.path("secret").asText())));
    }

    /** In a stored value, a colon in the name cannot be told from its end. */
    private static String name(String type, JsonNode key) {
        return type + ":" + key.path("name").asText().replaceFirst(":.*", "");
    }

    boolean readsPlain() {
        return providers.contains(IDENTITY);
    }

    boolean writesPlain() {
        return providers.indexOf(IDENTITY) == 0;
    }

    /** Whether this file decrypts what the other one encrypted with these keys. A name can be reused for another key. */
    boolean replaces(EncryptionFile other, Set<String> needed) {
        return resources.containsAll(other.resources)
                && needed.stream().allMatch(name -> Objects.equals(keys.get(name), other.keys.get(name)));
    }
}
