package dev.kubeone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.ClusterObjects;
import java.util.List;

/** The objects of a simulated cluster, stored as digests. */
record SimulatedObjects(SimulatedApiStore store) implements ClusterObjects {
    @Override
    public int apply(List<KubeObject> given) {
        var objects = AppliedObject.of(given);
        var changed = objects.stream().filter(this::differs).count();
        store.change(record -> AppliedObject.into(record, objects, store.nowMs()));
        return (int) changed;
    }

    @Override
    public List<Difference> differences(List<KubeObject> objects) {
        return AppliedObject.of(objects).stream()
                .filter(this::differs)
                .map(this::difference)
                .toList();
    }

    /** Only addons and components create classes in a simulated cluster, and rendering accounts for those. */
    @Override
    public List<DefaultClass> defaultStorageClasses() {
        return List.of();
    }

    @Override
    public List<JsonNode> networkPolicies() {
        return List.of();
    }

    private boolean differs(AppliedObject object) {
        return !object.digest().equals(store.record().objects().get(object.key()));
    }

    private Difference difference(AppliedObject object) {
        var is = store.record().objects().get(object.key());
        if (is == null) {
            return Difference.missing(object.key());
        }
        return object.object().kind().equals("Secret")
                ? Difference.because(object.key() + " has different values")
                : Difference.content(object.key(), is, object.digest());
    }
}
