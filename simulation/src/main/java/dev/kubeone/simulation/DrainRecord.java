package dev.kubeone.simulation;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The drain state of a simulated cluster.
 *
 * @param closed cordoned nodes
 * @param gone termination times of evicted pods, by UID
 */
record DrainRecord(Map<String, Boolean> closed, Map<String, Long> gone) {
    static final DrainRecord EMPTY = new DrainRecord(Map.of(), Map.of());

    DrainRecord {
        closed = closed == null ? Map.of() : Map.copyOf(closed);
        gone = gone == null ? Map.of() : Map.copyOf(gone);
    }

    static DrainRecord read(StateDirectory directory, String cluster) {
        return StateDirectory.read(directory.cluster(cluster).resolve("drains.json"), DrainRecord.class)
                .orElse(EMPTY);
    }

    static void change(StateDirectory directory, String cluster, UnaryOperator<DrainRecord> change) {
        var home = directory.cluster(cluster);
        new DirectoryLock(home).locked(() -> {
            var after = change.apply(read(directory, cluster));
            StateDirectory.write(home.resolve("drains.json"), after);
            return after;
        });
    }

    DrainRecord closing(String node) {
        var changed = new TreeMap<>(closed);
        changed.put(node, true);
        return new DrainRecord(changed, gone);
    }

    /** Uncordons the node and restores its pods. */
    DrainRecord opening(String node) {
        var open = new TreeMap<>(closed);
        open.remove(node);
        var left = new TreeMap<>(gone);
        left.keySet().removeIf(pod -> pod.startsWith(node + "/"));
        return new DrainRecord(open, left);
    }

    DrainRecord leaving(String pod, long goneMs) {
        var changed = new TreeMap<>(gone);
        changed.putIfAbsent(pod, goneMs);
        return new DrainRecord(closed, changed);
    }
}
