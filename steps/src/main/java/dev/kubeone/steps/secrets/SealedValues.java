package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Secret;

/** Decrypts values that clients sealed for this worker, and computes digests with the same key. */
public interface SealedValues {
    /**
     * @param reference {@code sealed:…}
     * @throws dev.kubeone.model.failure.OperatorException of kind CREDENTIALS, without any value, if it cannot be opened
     */
    Secret open(String reference);

    /** Returns a keyed digest that reveals nothing about the text. Only workers with the same key can compute it. */
    String code(String text);
}
