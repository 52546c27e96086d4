package dev.kubeone.steps.encryption;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.files.FileKind;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Provides the encryption configuration to a control plane. It is read only when a job starts. */
public final class EncryptionSecrets {
    private static final String SCRIPT = "encryption/read-encryption.sh";
    private static final String CONFIGURATION = "ENCRYPTION_CONFIGURATION";
    private static final String SHARED = "ENCRYPTION_FILE";

    /** The names of the secrets passed to scripts. */
    public static final Set<String> NAMES = Set.of(CONFIGURATION, SHARED);

    private static final Duration READ = Duration.ofSeconds(20);
    private static final String ACTION = "read the encryption configuration";

    private EncryptionSecrets() {}

    /** Returns the user-provided configuration, if any. */
    public static Map<String, Secret> given(StepContext context, Encryption.Inputs encryption) {
        var reference = encryption.encryptionReference().orElse("");
        if (reference.isEmpty()) {
            return Map.of();
        }
        var secret = context.secrets().resolve(reference);
        if (!FileKind.ENCRYPTION.holds(secret.reveal())) {
            throw FailureKind.MANIFEST.error(
                    ACTION,
                    "",
                    "features.encryptionProviders.customEncryptionConfiguration is not "
                            + FileKind.ENCRYPTION.expects(),
                    "fix it, then start a new run");
        }
        return Map.of(CONFIGURATION, asWritten(secret));
    }

    /** Compares the user-provided configuration with the host's. */
    public static Optional<Difference> difference(ClusterView view, HostView host) {
        return Encryption.inputs(view.manifest())
                .encryptionReference()
                .flatMap(reference -> view.references().secrets().map(secrets -> asWritten(secrets.resolve(reference))))
                .flatMap(wanted -> ManagedFiles.withDigest(host, Encryption.PATH, Sha256.hex(wanted.reveal())));
    }

    /** A configuration that started as a copy of a generated one must not keep the comment that marks those. */
    private static Secret asWritten(Secret given) {
        return new Secret(
                given.reveal().replaceAll("(?m)^# Made by kubeone.*\\R", "").replaceFirst("\n+\\z", "") + "\n");
    }

    /**
     * Returns the user-provided configuration or that of another control plane. Fails if a control plane cannot be
     * queried: it might have a key, and generating a second key would make Secrets unreadable.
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
                    throw FailureKind.COMMAND_FAILED.error(
                            ACTION,
                            host.displayName(),
                            "the script exited with code " + result.exitCode(),
                            "check that /etc/kubernetes/pki is readable on the host, then retry");
                }
                if (!result.stdout().isBlank()) {
                    return Map.of(SHARED, new Secret(result.stdout().strip()));
                }
            }
        }
        return Map.of();
    }
}
