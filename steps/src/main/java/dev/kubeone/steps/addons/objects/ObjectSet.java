package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Objects that are applied together: a catalog component or a user addon.
 *
 * @param name identifies the set in plans, facts and the applied record
 * @param own whether it is a user addon
 * @param files the objects by source file path
 */
public record ObjectSet(String name, boolean own, Map<String, List<KubeObject>> files) {
    public ObjectSet {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }

    /** Returns all objects in file order. */
    public List<KubeObject> objects() {
        return files.values().stream().flatMap(List::stream).toList();
    }

    public String digest() {
        return Manifests.digest(objects());
    }

    /** Returns the keys that identify the objects in plans. */
    public List<String> keys() {
        return objects().stream().map(KubeObject::key).toList();
    }

    /** Returns the objects of the user's own addons. */
    public static List<KubeObject> ofUser(List<ObjectSet> sets) {
        return sets.stream()
                .filter(ObjectSet::own)
                .flatMap(set -> set.objects().stream())
                .toList();
    }
}
