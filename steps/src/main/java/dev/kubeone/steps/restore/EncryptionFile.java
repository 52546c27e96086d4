package dev.kubeone.steps.restore;

import dev.kubeone.steps.encryption.Keyring;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * An EncryptionConfiguration without its secrets.
 *
 * @param keys a digest of each key, by provider and name: "secretbox:kubeone-1"
 */
record EncryptionFile(Set<String> resources, Map<String, String> keys, boolean readsPlain, boolean writesPlain) {
    /** A file that is missing or invalid has no keys, so that a restore replaces it. */
    static EncryptionFile of(String text) {
        var ring = Keyring.parse(text);
        var all = ring.map(Keyring::allKeys).orElse(List.of());
        var keys = new TreeMap<String, String>();
        all.stream().filter(key -> !key.plain()).forEach(key -> keys.put(key.name(), key.digest()));
        return new EncryptionFile(
                ring.map(Keyring::resources).orElse(Set.of()),
                keys,
                all.stream().anyMatch(Keyring.Key::plain),
                !all.isEmpty() && all.get(0).plain());
    }

    /** Whether this file decrypts what the other one encrypted with these keys. A name can be reused for another key. */
    boolean replaces(EncryptionFile other, Set<String> needed) {
        return resources.containsAll(other.resources)
                && needed.stream().allMatch(name -> Objects.equals(keys.get(name), other.keys.get(name)));
    }
}
