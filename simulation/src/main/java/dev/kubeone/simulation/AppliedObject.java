package dev.kubeone.simulation;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.digest.Sha256;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** The fields of a Kubernetes object that the simulation uses. */
record AppliedObject(KubeObject object) {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "DaemonSet", "StatefulSet");

    static List<AppliedObject> of(List<KubeObject> objects) {
        return objects.stream().map(AppliedObject::new).toList();
    }

    String key() {
        return object.kind() + " " + namespaced();
    }

    String digest() {
        return Sha256.hex(object.json());
    }

    /** A pod network is recognized by the CNI configuration that it writes to nodes. */
    private boolean podNetwork() {
        return object.kind().equals("DaemonSet") && object.json().contains("/etc/cni/net.d");
    }

    private String namespaced() {
        return (object.namespace().isEmpty() ? "default" : object.namespace()) + "/" + object.name();
    }

    /** Returns the record with these objects added. */
    static SimulatedApiState into(SimulatedApiState record, List<AppliedObject> objects, long nowMs) {
        var all = new TreeMap<>(record.objects());
        var deployments = new TreeMap<>(record.deployments());
        var podNetwork = record.podNetworkSinceMs();
        for (var applied : objects) {
            all.put(applied.key(), applied.digest());
            if (WORKLOADS.contains(applied.object().kind())) {
                deployments.putIfAbsent(applied.namespaced(), nowMs);
            }
            if (applied.podNetwork() && podNetwork == 0) {
                podNetwork = nowMs;
            }
        }
        return record.withObjects(all, deployments, podNetwork);
    }
}
