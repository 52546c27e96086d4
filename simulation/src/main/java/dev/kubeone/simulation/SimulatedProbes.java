package dev.kubeone.simulation;

import dev.kubeone.simulation.SimulatedApiState.Probe;
import dev.kubeone.steps.kubernetes.pods.PolicyProbe;
import dev.kubeone.steps.kubernetes.pods.ProbeSet;
import dev.kubeone.steps.kubernetes.pods.Probes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Probe pods of a simulated cluster. */
record SimulatedProbes(SimulatedApiStore store) implements Probes {
    @Override
    public String start(String node, String image) {
        var fresh = new Probe(UUID.randomUUID().toString(), store.nowMs());
        store.change(record -> record.probes().containsKey(node)
                ? record
                : record.withProbes(SimulatedApiStore.with(record.probes(), node, fresh)));
        return Objects.requireNonNull(store.record().probes().get(node), "the probe pod was not stored")
                .uid();
    }

    @Override
    public Optional<String> whyNotRunning(String node) {
        return store.cluster().whyProbeNotRunning(node);
    }

    @Override
    public void delete(String node) {
        store.change(record -> record.withProbes(SimulatedApiStore.without(record.probes(), node)));
    }

    @Override
    public PolicyProbe startForPolicy(String node, String image) {
        return new SimulatedPolicyProbe(store, node);
    }

    /** Pods always start on a Ready simulated node. */
    @Override
    public ProbeSet startOn(List<String> nodes, String image) {
        return ProbeSet.NONE;
    }
}
