package dev.kubeone.workflows.trust;

/** Records used requests to prevent replay. */
public interface Nonces {
    /**
     * Returns the first run that used the nonce, which is the given run if the nonce is new. Nonces are retained for at
     * least an hour, including across worker restarts.
     */
    String firstUse(String nonce, String run);
}
