package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.HostConfig;
import java.util.List;

/**
 * Requests the keys of unknown hosts and bastions.
 *
 * @param confirmed the keys to record first; each must still be the key that its host presents
 */
public record HostKeysRequest(List<HostConfig> hosts, List<NewHostKey> confirmed) {

    public HostKeysRequest {
        hosts = List.copyOf(hosts);
        confirmed = List.copyOf(confirmed);
    }
}
