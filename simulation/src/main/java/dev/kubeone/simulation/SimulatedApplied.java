package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.AppliedRecord;
import dev.kubeone.steps.sequence.FindingTimes;
import java.util.Map;
import java.util.TreeMap;

/** The record of applied digests in a simulated cluster. */
record SimulatedApplied(SimulatedApiStore store) implements AppliedRecord {
    @Override
    public void add(String name, String digest) {
        store.change(record -> record.withApplied(SimulatedApiStore.with(record.applied(), name, digest)));
    }

    @Override
    public void remove(String name) {
        store.change(record -> record.withApplied(SimulatedApiStore.without(record.applied(), name)));
    }

    @Override
    public void rememberFindings(Map<String, String> moments) {
        store.change(record -> {
            var applied = new TreeMap<>(record.applied());
            applied.keySet().removeIf(FindingTimes::isKey);
            applied.putAll(moments);
            return record.withApplied(applied);
        });
    }
}
