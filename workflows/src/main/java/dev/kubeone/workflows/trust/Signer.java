package dev.kubeone.workflows.trust;

/** Signs requests on behalf of the client's user. */
public interface Signer {
    /** Returns the claimed identity as {@code user@machine}. Only the key proves the identity. */
    String who();

    /** Returns a signature that is valid only for the given namespace. */
    String sign(String namespace, byte[] text);
}
