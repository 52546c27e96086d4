package dev.kubeone.steps.record;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.ManifestValues;
import dev.kubeone.model.secret.SecretRef;
import java.util.List;

/**
 * Identifies a manifest with its files on every machine. It omits what differs between operators: local paths, how they log in
 * to the hosts, and the values of secrets, which must not be guessable from the record.
 */
public final class SharedDigest {
    private static final int DIGITS = 16;
    private static final String SECRET = "secret";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .build();

    private SharedDigest() {}

    public static String of(KubeOneCluster manifest, FileBundle files) {
        ObjectNode tree = JSON.valueToTree(ManifestValues.replaced(
                manifest.with(manifest.features().withoutExplicitDefaults()),
                found -> found.value().kind() == FreeValue.Kind.TEXT ? found.written() : SECRET));
        tree.remove("site");
        for (var role : List.of("controlPlane", "staticWorkers")) {
            tree.path(role)
                    .path("hosts")
                    .forEach(host -> ((ObjectNode) host).properties().removeIf(field -> isLogin(field.getKey())));
        }
        tree.withObject("/addons").remove("path");
        tree.withObject("/packageSources/bundle").remove(List.of("file", "packages"));

        var text = Json.text(JSON, List.of(tree, files.sha256(), files.named().fields()));
        return Sha256.hex(SecretRef.SEALED_IN_TEXT.matcher(text).replaceAll(SECRET))
                .substring(0, DIGITS);
    }

    /** Whether the cluster gets a value that the digest omits. */
    static boolean omitsSecrets(KubeOneCluster manifest, FileBundle files) {
        return !files.credentials().isEmpty()
                || ManifestValues.of(manifest).stream()
                        .anyMatch(found -> found.value().kind() != FreeValue.Kind.TEXT
                                && !(found.place() == FreeValue.Place.SECRET && isLogin(found.key())));
    }

    private static boolean isLogin(String field) {
        return field.startsWith("ssh") || field.startsWith("bastion") || field.equals("sudoPassword");
    }
}
