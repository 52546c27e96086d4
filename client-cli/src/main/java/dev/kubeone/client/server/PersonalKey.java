package dev.kubeone.client.server;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.SigningKey;
import dev.kubeone.workflows.trust.Signer;
import java.nio.file.Path;

/**
 * The key that this user's requests are signed with: the file that {@code KUBEONE_SIGNING_KEY} names, else {@code
 * signing-key} in the state folder, which is made when it is missing.
 */
public final class PersonalKey implements Signer {
    private final String who;
    private final SigningKey key;

    private PersonalKey(String who, SigningKey key) {
        this.who = who;
        this.key = key;
    }

    /**
     * @param state this user's own state folder
     * @throws OperatorException of kind CREDENTIALS if the key cannot be read or made
     */
    public static PersonalKey of(ConsoleContext around, Path state) {
        var named = around.environment("KUBEONE_SIGNING_KEY");
        try {
            return new PersonalKey(
                    around.who(),
                    named.isEmpty()
                            ? SigningKey.in(UserDirectory.made(state).resolve("signing-key"))
                            : SigningKey.read(around.directory().resolve(named)));
        } catch (SealingException unusable) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.CREDENTIALS,
                            "sign the request",
                            "",
                            unusable.getMessage(),
                            "name an ssh-ed25519 key without a passphrase with KUBEONE_SIGNING_KEY, or unset it"),
                    unusable);
        }
    }

    /** Type and key, as a line of {@code allowed_signers} has them. */
    public String publicLine() {
        return key.publicLine();
    }

    public String fingerprint() {
        return key.fingerprint();
    }

    @Override
    public String who() {
        return who;
    }

    @Override
    public String sign(String namespace, byte[] text) {
        return key.sign(namespace, text);
    }
}
