package dev.kubeone.steps.rotation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.render.Yaml;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Adds a new key to an EncryptionConfiguration that kubeone or KubeOne generated. The result is only kept in memory. */
final class EncryptionKeys {
    static final String TRUSTED = "ENCRYPTION_TRUSTED";
    static final String SWITCHED = "ENCRYPTION_SWITCHED";
    static final String OLD_PREFIX = "ENCRYPTION_OLD_PREFIX";
    static final String NEW_KEY = "ENCRYPTION_NEW_KEY";

    private static final List<String> WITH_KEYS = List.of("secretbox", "aescbc", "aesgcm");
    private static final SecureRandom RANDOM = new SecureRandom();

    private EncryptionKeys() {}

    /**
     * Returns the secrets that PrepareRotation.sh reads.
     *
     * @throws OperatorException if the configuration encrypts more than Secrets, or not with a key in the file
     */
    static Map<String, Secret> rotated(String configuration) {
        var old = parsed(configuration);
        if (old.path("resources").size() != 1
                || !old.at("/resources/0/resources").toString().equals("[\"secrets\"]")) {
            throw unsupported("does not encrypt exactly the resource secrets");
        }
        var first = old.at("/resources/0/providers/0");
        var type = WITH_KEYS.stream()
                .filter(first::has)
                .findFirst()
                .orElseThrow(
                        () -> unsupported("does not start with one of the providers " + String.join(", ", WITH_KEYS)));
        var name = "rotated-" + HexFormat.of().formatHex(random(6));
        var key = Base64.getEncoder().encodeToString(random(32));
        var provider = JsonNodeFactory.instance.objectNode();
        provider.putObject("secretbox")
                .putArray("keys")
                .addObject()
                .put("name", name)
                .put("secret", key);
        return Map.of(
                TRUSTED,
                with(old, 1, provider),
                SWITCHED,
                with(old, 0, provider),
                OLD_PREFIX,
                new Secret("k8s:enc:" + type + ":v1:"
                        + first.at("/" + type + "/keys/0/name").asText() + ":"),
                NEW_KEY,
                new Secret(name + " " + key));
    }

    /** The first provider encrypts, and all decrypt. */
    private static Secret with(JsonNode old, int position, JsonNode provider) {
        JsonNode copy = old.deepCopy();
        ((ArrayNode) copy.at("/resources/0/providers")).insert(position, provider);
        return new Secret(copy.toPrettyString() + "\n");
    }

    private static JsonNode parsed(String configuration) {
        try {
            return Yaml.read(configuration);
        } catch (IllegalArgumentException e) {
            // The parser's message could quote a key.
            throw unsupported("is not valid YAML");
        }
    }

    private static byte[] random(int length) {
        var bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    private static OperatorException unsupported(String why) {
        return FailureKind.WAITING_FOR_DECISION.error(
                "generate an encryption key",
                "",
                Encryption.PATH + " " + why,
                "cancel the run, which has changed nothing, and rotate the key through"
                        + " features.encryptionProviders.customEncryptionConfiguration");
    }
}
