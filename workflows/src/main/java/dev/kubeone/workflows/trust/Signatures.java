package dev.kubeone.workflows.trust;

/** Verifies signatures against the keys that a worker allows. */
public interface Signatures {
    /** Returns a check that also accepts the signers whose limits permit this. By default, only those without limits pass. */
    Signatures about(Reach reach);

    /**
     * Returns the principal whose key signed the text for the namespace.
     *
     * @throws NotProvenException if the signature is not from an authorized key
     */
    String principal(String namespace, byte[] text, String signature);

    /**
     * Requires that the key which made a signature is also allowed another namespace.
     *
     * @throws NotProvenException if it is not
     */
    void requireAllowed(String namespace, String signature);
}
