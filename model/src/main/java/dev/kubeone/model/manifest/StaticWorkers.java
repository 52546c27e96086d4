package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;
import java.util.List;

/**
 * Pre-existing worker hosts that are joined over SSH.
 *
 * @param hosts Static worker hosts.
 */
@Block("static workers")
public record StaticWorkers(List<HostConfig> hosts) {
    public StaticWorkers {
        hosts = List.copyOf(hosts);
    }
}
