package dev.kubeone.client.server;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.SigningKey;
import dev.kubeone.workflows.trust.Signer;
import java.nio.file.Path;

/**
 * The key that signs the user's requests. It is read from {@code KUBEONE_SIGNING_KEY} if set, or from {@code
 * signing-key} in the state directory, which is generated on first use.
 */
public final class PersonalKey implements Signer {
    private final String who;
    private final SigningKey key;

    private PersonalKey(String who, SigningKey key) {
        this.who = who;
        this.key = key;
    }

    /**
     * @param state the user's state directory
     * @throws OperatorException of kind CREDENTIALS if the key cannot be read or generated
     */
    public static PersonalKey of(ConsoleContext console, Path state) {
        var named = console.environment("KUBEONE_SIGNING_KEY");
        try {
            return new PersonalKey(
                    console.who(),
                    named.isEmpty()
                            ? SigningKey.in(UserDirectory.made(state).resolve("signing-key"))
                            : SigningKey.read(console.directory().resolve(named)));
        } catch (SealingException unusable) {
            throw FailureKind.CREDENTIALS.error(
                    "sign the request",
                    "",
                    unusable.getMessage(),
                    "set KUBEONE_SIGNING_KEY to an ssh-ed25519 key without a passphrase, or unset it",
                    unusable);
        }
    }

    /** Returns the key type and public key in {@code allowed_signers} format. */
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
