package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.steps.kubernetes.ClusterObjects;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prevents the built-in storage classes from adding a second default. The classes themselves always stay. */
public final class DefaultClasses {
    public static final String ANNOTATION = "storageclass.kubernetes.io/is-default-class";

    private static final String COMPONENT = "default-storage-class";

    private DefaultClasses() {}

    /** Leaves the default to a class in the user's addons, and omits built-in classes that those redefine. */
    static List<ObjectSet> besideAddons(List<ObjectSet> sets) {
        var own = sets.stream()
                .filter(ObjectSet::own)
                .flatMap(set -> set.objects().stream())
                .filter(DefaultClasses::isClass)
                .toList();
        var names = own.stream().map(KubeObject::name).toList();
        var taken = own.stream().anyMatch(DefaultClasses::isDefault);
        return changed(
                sets,
                object -> names.contains(object.name())
                        ? Stream.empty()
                        : Stream.of(taken ? notDefault(object) : object));
    }

    /**
     * Leaves the default to a class that exists in the cluster and belongs to no addon. A built-in class that already
     * is a default remains one.
     */
    public static List<ObjectSet> besideCluster(
            List<ObjectSet> sets, Supplier<List<ClusterObjects.DefaultClass>> cluster) {
        if (sets.stream().noneMatch(DefaultClasses::isBuiltIn)) {
            return sets;
        }
        var defaults = cluster.get();
        var taken = defaults.stream().anyMatch(each -> !each.ofAddon());
        return changed(
                sets,
                object -> Stream.of(
                        taken && defaults.stream().noneMatch(each -> each.name().equals(object.name()))
                                ? notDefault(object)
                                : object));
    }

    public static boolean isDefault(Map<String, String> annotations) {
        return "true".equals(annotations.get(ANNOTATION))
                || "true".equals(annotations.get("storageclass.beta.kubernetes.io/is-default-class"));
    }

    private static boolean isDefault(KubeObject object) {
        return isDefault(object.tree()
                .at("/metadata/annotations")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().asText())));
    }

    private static List<ObjectSet> changed(List<ObjectSet> sets, Function<KubeObject, Stream<KubeObject>> change) {
        return sets.stream()
                .map(set -> isBuiltIn(set) ? changed(set, change) : set)
                .toList();
    }

    private static ObjectSet changed(ObjectSet set, Function<KubeObject, Stream<KubeObject>> change) {
        var files = new TreeMap<>(set.files());
        files.replaceAll((path, objects) -> objects.stream()
                .flatMap(object -> isClass(object) ? change.apply(object) : Stream.of(object))
                .toList());
        return new ObjectSet(set.name(), false, files);
    }

    private static KubeObject notDefault(KubeObject object) {
        if (!isDefault(object)) {
            return object;
        }
        var tree = object.tree().deepCopy();
        tree.withObject("/metadata/annotations").put(ANNOTATION, "false");
        return new KubeObject(object.apiVersion(), object.kind(), object.namespace(), object.name(), tree);
    }

    public static boolean isBuiltIn(ObjectSet set) {
        return !set.own() && set.name().equals(COMPONENT);
    }

    private static boolean isClass(KubeObject object) {
        return object.kind().equals("StorageClass");
    }
}
