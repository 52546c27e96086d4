package dev.kubeone.worker;

import dev.kubeone.sealing.SigningKey;
import dev.kubeone.workflows.trust.Signer;
import java.nio.file.Path;

/** A test user with a signing key. */
record TestSigner(String who, SigningKey key) implements Signer {
    static TestSigner in(Path file) {
        return new TestSigner("claims@test", SigningKey.in(file));
    }

    /** Returns this user's line for {@code allowed_signers}. */
    String line(String principal, String options) {
        return principal + " " + options + key.publicLine() + "\n";
    }

    @Override
    public String sign(String namespace, byte[] text) {
        return key.sign(namespace, text);
    }
}
