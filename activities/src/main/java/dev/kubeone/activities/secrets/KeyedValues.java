package dev.kubeone.activities.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.steps.secrets.SealedValues;
import java.util.List;

/** Decrypts sealed values and signs text with the worker's key. */
public record KeyedValues(WorkerKey key) implements SealedValues {
    @Override
    public Secret open(String reference) {
        return new Secret(new String(bytes(reference), UTF_8));
    }

    @Override
    public byte[] bytes(String reference) {
        try {
            return ClusterSecrets.bytes(key::open, reference);
        } catch (SealingException closed) {
            throw FailureKind.CREDENTIALS.error(
                    "decrypt a sealed secret in the manifest",
                    "",
                    closed.getMessage(),
                    "if the worker's key has changed, cancel the run and start it again so that the client uses the new key",
                    closed);
        }
    }

    @Override
    public String code(String text) {
        return codes(text).get(0);
    }

    @Override
    public List<String> codes(String text) {
        return key.codes(text);
    }
}
