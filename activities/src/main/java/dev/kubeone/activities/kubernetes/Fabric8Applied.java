package dev.kubeone.activities.kubernetes;

import dev.kubeone.steps.kubernetes.AppliedRecord;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;

/** A config map of a real cluster that holds what was done to it. */
record Fabric8Applied(ApiCalls api) implements AppliedRecord {
    @Override
    public void add(String name, String digest) {
        write("record the applied state", name, Map.of(name, digest));
    }

    /** What a manager does not give any more goes. */
    @Override
    public void remove(String name) {
        write("record the removal", name, Map.of());
    }

    /** By a manager of its own: what it does not give any more goes, what others gave stays. */
    @Override
    public void rememberFindings(Map<String, String> moments) {
        write("record findings", "findings", moments);
    }

    private void write(String what, String manager, Map<String, String> data) {
        var record = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(Fabric8ClusterApi.STATE)
                .withNamespace(Fabric8ClusterApi.SYSTEM)
                .endMetadata()
                .addToData(data)
                .build();
        api.run(
                what,
                client -> client.resource(record)
                        .fieldManager(Fabric8ClusterApi.MANAGER + "-" + manager)
                        .forceConflicts()
                        .serverSideApply());
    }
}
