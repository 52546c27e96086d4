package dev.kubeone.workflows.trust;

/** What a worker knows of the keys that may ask of it. */
public interface Signatures {
    /**
     * The principal whose key has signed a text for a namespace.
     *
     * @throws NotProvenException if nobody has who may do so; the message says why
     */
    String principal(String namespace, byte[] text, String signature);

    /**
     * Requires that the key which made a signature is also allowed another namespace.
     *
     * @throws NotProvenException if it is not
     */
    void requireAllowed(String namespace, String signature);
}
