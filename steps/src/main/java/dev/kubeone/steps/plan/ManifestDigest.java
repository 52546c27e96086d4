package dev.kubeone.steps.plan;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.model.secret.SudoPasswords;
import dev.kubeone.steps.secrets.Secrets;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;

/** Identifies a manifest with its files. It covers the names of referenced variables and files, not their content. */
public final class ManifestDigest {
    private static final int DIGITS = 16;

    private ManifestDigest() {}

    /** It is the same whether or not the files are sealed, and with any typed sudo password. */
    public static String of(KubeOneCluster manifest, FileBundle files, Secrets secrets) {
        try {
            var opened = secrets.opened(SudoPasswords.withoutPrompted(manifest), files);
            return ofOpened(opened.manifest(), opened.files(), secrets);
        } catch (OperatorException otherKey) {
            // It equals that of no request that can run.
            return Sha256.hex(manifest + " " + files).substring(0, DIGITS);
        }
    }

    /** The client encrypts a secret differently each time, so a keyed digest of its value stands for it. */
    private static String ofOpened(KubeOneCluster manifest, FileBundle files, Secrets secrets) {
        var named = new TreeMap<String, String>();
        files.named()
                .fields()
                .keySet()
                .forEach(field -> named.put(field, files.named().text(field).orElse("")));
        var content = PlanDigest.CANONICAL.valueToTree(List.of(
                manifest.with(manifest.features().withoutExplicitDefaults()),
                files.sha256(),
                files.credentials(),
                named));
        return Sha256.hex(SecretRef.SEALED_IN_TEXT
                        .matcher(content.toString())
                        .replaceAll(sealedValue -> Matcher.quoteReplacement(code(sealedValue.group(), secrets))))
                .substring(0, DIGITS);
    }

    private static String code(String ciphertext, Secrets secrets) {
        try {
            return secrets.code(secrets.resolve(ciphertext));
        } catch (OperatorException otherKey) {
            // It equals no other value. A step that needs it reports the failure.
            return ciphertext;
        }
    }
}
