package dev.kubeone.simulation;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;

/** Opens sessions with simulated hosts. */
final class SimulatedHosts implements Hosts {
    private final SimulatedWorld world;

    SimulatedHosts(SimulatedWorld world) {
        this.world = world;
    }

    @Override
    public HostSession session(HostAddress address) {
        return new SimulatedSession(world, address);
    }

    @Override
    public void close() {
        // No resources stay open between calls.
    }
}
