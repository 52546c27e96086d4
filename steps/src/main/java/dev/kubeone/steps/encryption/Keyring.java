package dev.kubeone.steps.encryption;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.steps.render.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The keys of an EncryptionConfiguration, by resource. Only their names ever appear in a message. */
public final class Keyring {
    private static final Key PLAIN = new Key("", "");

    /** Resources that wildcards certainly cover, and whose directory in etcd has their name. */
    private static final Set<String> CORE = Set.of("secrets", "configmaps");

    /** Directories whose values users cannot rewrite. */
    private static final Set<String> INTERNAL = Set.of("masterleases", "peerserverleases", "ranges");

    private final Map<String, List<Key>> byResource = new LinkedHashMap<>();

    /** @param prefix of the values that it encrypts; "" for the identity provider */
    public record Key(String prefix, String digest) {
        public boolean plain() {
            return prefix.isEmpty();
        }

        /** Such as "secretbox:kubeone-1". In a stored value, a colon in the name cannot be told from its end. */
        public String name() {
            return prefix.replaceFirst("(?s)^k8s:enc:([^:]*):[^:]*:([^:]*):.*", "$1:$2");
        }

        /** @param stored a value's prefix, cut at the first colon of the key's name */
        boolean wrote(String stored) {
            return stored.isEmpty() ? prefix.isEmpty() : prefix.startsWith(stored);
        }
    }

    private Keyring() {}

    /** Returns empty if the text is not a configuration. The parser's message is dropped, because it could quote a key. */
    public static Optional<Keyring> parse(String text) {
        var ring = new Keyring();
        try {
            for (var entry : Yaml.read(text).path("resources")) {
                var keys = entry.path("providers")
                        .valueStream()
                        .flatMap(JsonNode::propertyStream)
                        .flatMap(provider -> keys(provider.getKey(), provider.getValue()))
                        .toList();
                entry.path("resources")
                        .forEach(resource -> ring.byResource
                                .computeIfAbsent(resource.asText(), any -> new ArrayList<>())
                                .addAll(keys));
            }
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        return ring.byResource.isEmpty() || ring.byResource.containsValue(List.<Key>of())
                ? Optional.empty()
                : Optional.of(ring);
    }

    private static Stream<Key> keys(String type, JsonNode provider) {
        return switch (type) {
            case "identity" -> provider.isNull() ? Stream.of() : Stream.of(PLAIN);
            case "kms" ->
                provider.isNull()
                        ? Stream.of()
                        : Stream.of(new Key(
                                "k8s:enc:kms:" + provider.path("apiVersion").asText("v1") + ":"
                                        + provider.path("name").asText() + ":",
                                ""));
            default ->
                provider.path("keys")
                        .valueStream()
                        .map(key -> new Key(
                                "k8s:enc:" + type + ":v1:" + key.path("name").asText() + ":",
                                Sha256.hex(key.path("secret").asText().strip())));
        };
    }

    public Set<String> resources() {
        return Set.copyOf(byResource.keySet());
    }

    /** In the order of the file. */
    public List<Key> allKeys() {
        return byResource.values().stream().flatMap(List::stream).toList();
    }

    /** Describes what an API server with this configuration writes, and one with the other cannot read. */
    Optional<String> unreadableBy(Keyring other) {
        return Stream.concat(byResource.keySet().stream(), other.byResource.keySet().stream())
                .filter(resource ->
                        !other.keysOf(resource).contains(keysOf(resource).get(0)))
                .map(resource -> describe(resource, keysOf(resource).get(0).prefix()))
                .findFirst();
    }

    /**
     * Whether stored values become unreadable if the other configuration replaces this one.
     *
     * @param directory below /registry in etcd; if it is not named after a resource, it may contain any
     */
    boolean loses(Keyring next, String directory, String prefix) {
        var all = Stream.concat(byResource.keySet().stream(), next.byResource.keySet().stream())
                .toList();
        var named = Stream.concat(CORE.stream(), all.stream())
                .filter(resource -> resource.equals(directory)
                        || resource.startsWith(directory + ".")
                        || resource.endsWith("." + directory))
                .toList();
        var unnamed = prefix.isEmpty()
                ? all.stream()
                        .filter(resource -> resource.startsWith("*") && !INTERNAL.contains(directory))
                        .toList()
                : all;
        var candidates = named.isEmpty() ? unnamed : named;
        return candidates.stream()
                .anyMatch(resource -> keysOf(resource).stream()
                        .anyMatch(key ->
                                key.wrote(prefix) && !next.keysOf(resource).contains(key)));
    }

    /** The first key encrypts, and all decrypt. */
    private List<Key> keysOf(String resource) {
        var group = resource.contains(".") ? resource.substring(resource.indexOf('.')) : ".";
        return Stream.of(resource, "*" + group, "*.*")
                .flatMap(name -> Stream.ofNullable(byResource.get(name)))
                .findFirst()
                .orElse(List.of(PLAIN));
    }

    static String describe(String resource, String prefix) {
        return prefix.isEmpty()
                ? resource + " with the identity provider"
                : resource + prefix.replaceFirst("^k8s:enc:([^:]*):[^:]*:(.*?):?$", " with the $1 key $2");
    }
}
