package dev.kubeone.simulation;

import dev.kubeone.simulation.SimulatedApiState.Probe;
import dev.kubeone.steps.kubernetes.pods.PolicyProbe;
import java.util.List;
import java.util.Optional;

/** A probe pod of a simulated cluster. Its policy is enforced unless the cluster has the fault "network policies". */
record SimulatedPolicyProbe(SimulatedApiStore store, String uid) implements PolicyProbe {

    static boolean blocked(SimulatedWorld world, String cluster, String uid) {
        return world.cluster(cluster).record().probes().containsKey(key(uid))
                && !world.clusterFaults().failing().containsKey("network policies");
    }

    private static String key(String uid) {
        return "denied/" + uid;
    }

    @Override
    public Optional<String> whyNotRunning() {
        return Optional.empty();
    }

    @Override
    public List<String> allowedBy() {
        return List.of();
    }

    @Override
    public void deny() {
        store.change(record ->
                record.withProbes(SimulatedApiStore.with(record.probes(), key(uid), new Probe(uid, store.nowMs()))));
    }

    @Override
    public void allow() {
        store.change(record -> record.withProbes(SimulatedApiStore.without(record.probes(), key(uid))));
    }

    @Override
    public void close() {
        allow();
    }
}
