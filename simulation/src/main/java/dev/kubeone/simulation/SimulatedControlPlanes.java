package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.ControlPlanes;
import java.util.Optional;

/** Static pods of a simulated cluster. */
record SimulatedControlPlanes(SimulatedApiStore store) implements ControlPlanes {
    @Override
    public Optional<String> whyNotRunning(String node) {
        return store.cluster()
                .node(node)
                .map(store.cluster()::whyStaticPodsNotReady)
                .orElseGet(() -> Optional.of("pod etcd-" + node + " does not exist"));
    }

    @Override
    public Optional<String> leaseRenewal(String component) {
        return Optional.of(component + " at " + store.nowMs());
    }

    /** The configuration of a simulated cluster is never edited manually. */
    @Override
    public String kubeadmConfiguration() {
        return "";
    }

    @Override
    public String kubeletConfiguration() {
        return "";
    }

    @Override
    public String corefile() {
        return "";
    }

    @Override
    public String dnsImage() {
        return "";
    }
}
