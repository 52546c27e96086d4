package dev.kubeone.activities.kubernetes.objects;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.steps.kubernetes.AppliedRecord;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;

/** Records the applied state in a ConfigMap. */
public record Fabric8Applied(ApiCalls api) implements AppliedRecord {
    @Override
    public void add(String name, String digest) {
        write("record the applied state", name, Map.of(name, digest));
    }

    /** Server-side apply removes the fields that a manager no longer sets. */
    @Override
    public void remove(String name) {
        write("record the removal", name, Map.of());
    }

    /** Uses a separate field manager, so that resolved findings are removed and other entries are preserved. */
    @Override
    public void rememberFindings(Map<String, String> moments) {
        write("record findings", "findings", moments);
    }

    private void write(String what, String manager, Map<String, String> data) {
        var record = new ConfigMapBuilder()
                .withNewMetadata()
                .withName(ApiNames.STATE)
                .withNamespace(ApiNames.SYSTEM)
                .endMetadata()
                .addToData(data)
                .build();
        api.run(
                what,
                client -> client.resource(record)
                        .fieldManager(ApiNames.MANAGER + "-" + manager)
                        .forceConflicts()
                        .serverSideApply());
    }
}
