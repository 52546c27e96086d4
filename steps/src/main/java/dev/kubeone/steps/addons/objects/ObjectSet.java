package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Objects that are applied together: a component of the catalog, or an addon of the operator's.
 *
 * @param name in plans, in the record of what was applied, and in facts
 * @param own whether it comes from the operator's folder
 * @param files its objects by the path of the file that they are from
 */
public record ObjectSet(String name, boolean own, Map<String, List<KubeObject>> files) {
    public ObjectSet {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }

    /** All of them, in the order of their files. */
    public List<KubeObject> objects() {
        return files.values().stream().flatMap(List::stream).toList();
    }

    /** Equal for equal content. */
    public String digest() {
        return Manifests.digest(objects());
    }

    /** What plans name its objects by. */
    public List<String> keys() {
        return objects().stream().map(KubeObject::key).toList();
    }
}
