package dev.kubeone.steps.encryption;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.beside.FileKind;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** What secrets are encrypted with, on its way to a control plane; asked for only when a job really starts. */
public final class EncryptionSecrets {
    private static final String SCRIPT = "encryption/read-encryption.sh";
    private static final String CONFIGURATION = "ENCRYPTION_CONFIGURATION";
    private static final String SHARED = "ENCRYPTION_FILE";

    /** What scripts get of it. */
    public static final Set<String> NAMES = Set.of(CONFIGURATION, SHARED);

    private static final Duration READ = Duration.ofSeconds(20);
    private static final String ACTION = "read what secrets are encrypted with";

    private EncryptionSecrets() {}

    /** The operator's own configuration, where there is one. */
    public static Map<String, Secret> given(StepContext context, Encryption.Inputs encryption) {
        var reference = encryption.encryptionReference().orElse("");
        if (reference.isEmpty()) {
            return Map.of();
        }
        var secret = context.secrets().resolve(reference);
        if (!FileKind.ENCRYPTION.holds(secret.reveal())) {
            throw new OperatorException(
                    FailureKind.MANIFEST,
                    ACTION,
                    "",
                    "features.encryptionProviders.customEncryptionConfiguration is not "
                            + FileKind.ENCRYPTION.expects(),
                    "correct it, then start again");
        }
        return Map.of(CONFIGURATION, secret);
    }

    /**
     * The same, or what another control plane has already. One that cannot be asked might have a key: making a second
     * one would cost the secrets, so its exception ends the attempt.
     */
    public static Map<String, Secret> givenOrShared(StepContext context, Encryption.Inputs encryption) {
        var given = given(context, encryption);
        if (!given.isEmpty() || encryption.encryption().isEmpty()) {
            return given;
        }
        var target = context.input().target().displayName();
        for (var host : context.input().controlPlanes()) {
            if (!host.displayName().equals(target)) {
                var result = context.session(host)
                        .run(new Command(SCRIPT, Script.file(SCRIPT).text(), Map.of(), READ));
                if (!result.succeeded()) {
                    throw new OperatorException(
                            FailureKind.COMMAND_FAILED,
                            ACTION,
                            host.displayName(),
                            "the script ended with exit code " + result.exitCode(),
                            "see that /etc/kubernetes/pki can be read there, then retry");
                }
                if (!result.stdout().isBlank()) {
                    return Map.of(SHARED, new Secret(result.stdout().strip()));
                }
            }
        }
        return Map.of();
    }
}
