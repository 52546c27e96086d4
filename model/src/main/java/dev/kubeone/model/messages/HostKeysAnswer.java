package dev.kubeone.model.messages;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The keys that a worker does not know. Hosts that are unreachable or behind an unknown bastion are omitted.
 *
 * @param forbidden whether the worker refuses to record keys for clients
 */
public record HostKeysAnswer(List<NewHostKey> keys, boolean forbidden) {
    public static final HostKeysAnswer NONE = new HostKeysAnswer(List.of(), false);

    public HostKeysAnswer {
        keys = List.copyOf(keys);
    }

    /** The failure for keys that a worker refuses to record. */
    public static Failure refusal(List<NewHostKey> keys) {
        return new Failure(
                FailureKind.HOST_KEY_MISMATCH,
                "accept new host keys",
                keys.stream().map(NewHostKey::name).collect(Collectors.joining(", ")),
                "the worker forbids it (KUBEONE_ACCEPT_NEW_HOST_KEYS=false)",
                "pin each key with sshHostPublicKey or bastionHostPublicKey, or add it to the worker's known_hosts");
    }
}
