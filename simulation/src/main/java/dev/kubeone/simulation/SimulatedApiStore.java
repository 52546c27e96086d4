package dev.kubeone.simulation;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Stores the API state of a simulated cluster and serializes changes to it. */
record SimulatedApiStore(SimulatedWorld world, ClusterModel cluster) {

    SimulatedApiState record() {
        return cluster.record();
    }

    void change(UnaryOperator<SimulatedApiState> change) {
        SimulatedApiState.change(world.directory(), cluster.name(), change);
    }

    DrainRecord drains() {
        return DrainRecord.read(world.directory(), cluster.name());
    }

    void changeDrains(UnaryOperator<DrainRecord> change) {
        DrainRecord.change(world.directory(), cluster.name(), change);
    }

    long nowMs() {
        return world.clock().nowMs();
    }

    /** The end time of an action that starts now and takes this long on real hosts. */
    long endMs(Duration takes) {
        return nowMs() + world.clock().scaledMs(takes);
    }

    static <V> Map<String, V> with(Map<String, V> map, String key, V value) {
        var changed = new TreeMap<>(map);
        changed.put(key, value);
        return changed;
    }

    static <V> Map<String, V> without(Map<String, V> map, String key) {
        var changed = new TreeMap<>(map);
        changed.remove(key);
        return changed;
    }

    /** The error that a real API server would return. */
    static OperatorException refused(String what, String why) {
        return FailureKind.KUBERNETES_API.error(what, "", why, "check the cluster");
    }
}
