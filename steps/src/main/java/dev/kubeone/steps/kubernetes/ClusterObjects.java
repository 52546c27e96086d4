package dev.kubeone.steps.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import java.util.List;

/** Applies and compares Kubernetes objects of any kind. */
public interface ClusterObjects {

    /**
     * Applies the objects server-side, starting with namespaces and CRDs.
     *
     * @return the number of objects created or changed
     */
    int apply(List<KubeObject> objects);

    /** Returns one difference for each field that {@link #apply} would change. Changes nothing. */
    List<Difference> differences(List<KubeObject> objects);

    /** Returns the StorageClasses that are marked as the default. */
    List<DefaultClass> defaultStorageClasses();

    /** Returns the NetworkPolicies of all namespaces. */
    List<JsonNode> networkPolicies();

    /** @param ofAddon whether an addon or component of the manifest applied it */
    record DefaultClass(String name, boolean ofAddon) {}
}
