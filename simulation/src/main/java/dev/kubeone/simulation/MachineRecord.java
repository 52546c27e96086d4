package dev.kubeone.simulation;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The MachineDeployments of a simulated cluster, by name. */
record MachineRecord(Map<String, MachinePool> pools) {
    MachineRecord {
        pools = pools == null ? Map.of() : Map.copyOf(pools);
    }

    static MachineRecord read(StateDirectory directory, String cluster) {
        return StateDirectory.read(directory.cluster(cluster).resolve("machines.json"), MachineRecord.class)
                .orElse(new MachineRecord(Map.of()));
    }

    /** @return the updated record */
    static MachineRecord change(StateDirectory directory, String cluster, UnaryOperator<MachineRecord> change) {
        var home = directory.cluster(cluster);
        return new DirectoryLock(home).locked(() -> {
            var before = read(directory, cluster);
            var after = change.apply(before);
            if (!after.equals(before)) {
                StateDirectory.write(home.resolve("machines.json"), after);
            }
            return after;
        });
    }

    MachineRecord with(MachinePool pool) {
        var changed = new TreeMap<>(pools);
        changed.put(pool.spec().name(), pool);
        return new MachineRecord(changed);
    }

    /** The current state of all pools. Deleted pools are omitted once they are empty. */
    MachineRecord at(UnaryOperator<MachinePool> now) {
        var changed = new TreeMap<>(pools);
        changed.replaceAll((name, pool) -> now.apply(pool));
        changed.values().removeIf(pool -> pool.deleted() && pool.machines().isEmpty());
        return new MachineRecord(changed);
    }
}
