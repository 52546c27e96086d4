package dev.kubeone.steps.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Secret;
import java.util.List;

/** Decrypts values that clients sealed for this worker, and computes digests with the same key. */
public interface SealedValues {
    /**
     * @param reference {@code sealed:…}
     * @throws dev.kubeone.model.failure.OperatorException of kind CREDENTIALS, without any value, if it cannot be opened
     */
    Secret open(String reference);

    /** Like {@link #open}, for a packed file. */
    default byte[] bytes(String reference) {
        return open(reference).reveal().getBytes(UTF_8);
    }

    /** Returns a keyed digest that reveals nothing about the text. Only workers with the same key can compute it. */
    String code(String text);

    /** Returns the keyed digests under the current key and each previous key. */
    default List<String> codes(String text) {
        return List.of(code(text));
    }
}
