package dev.kubeone.simulation;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.facts.Leftover.Fate;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.ObjectSets;
import dev.kubeone.steps.kubernetes.Pruned;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The object sets of a simulated cluster. Volumes and namespace contents count as user data; custom resources are not
 * simulated.
 */
record SimulatedSets(SimulatedApiStore store) implements ObjectSets {
    @Override
    public int apply(Map<String, List<KubeObject>> sets) {
        var changed = 0;
        for (var set : sets.entrySet()) {
            changed += new SimulatedObjects(store).apply(set.getValue());
            var keys = keys(set.getValue());
            leaveSets(keys);
            store.change(record -> {
                var members =
                        Stream.concat(record.sets().getOrDefault(set.getKey(), List.of()).stream(), keys.stream());
                return record.withSets(SimulatedApiStore.with(record.sets(), set.getKey(), members.toList()));
            });
        }
        return changed;
    }

    @Override
    public Changes applyAndPrune(Map<String, List<KubeObject>> sets, Set<String> deleteData) {
        var applied = apply(sets);
        return new Changes(applied, prune(leftovers(unwanted(sets), deleteData)));
    }

    @Override
    public Pruned prune(List<String> sets, Set<String> objects, Set<String> deleteData) {
        var pruned = prune(leftovers((set, key) -> sets.contains(set) || objects.contains(id(key)), deleteData));
        sets.forEach(set -> store.change(record -> record.withSets(SimulatedApiStore.without(record.sets(), set))));
        return pruned;
    }

    @Override
    public Comparison compare(Map<String, List<KubeObject>> sets, List<String> uninstalled, Set<String> deleteData) {
        var differences = new TreeMap<String, List<Difference>>();
        sets.forEach((set, objects) -> differences.put(set, new SimulatedObjects(store).differences(objects)));
        var withKept = new TreeMap<>(sets);
        withKept.put("", List.of());
        var selected = unwanted(withKept).and((set, key) -> !set.isEmpty() || deleteData.contains(id(key)));
        return new Comparison(
                differences, List.copyOf(leftovers(selected, deleteData).values()), List.of(), List.of());
    }

    private static BiPredicate<String, String> unwanted(Map<String, List<KubeObject>> sets) {
        var wanted =
                Set.copyOf(keys(sets.values().stream().flatMap(List::stream).toList()));
        return (set, key) -> sets.containsKey(set) && !wanted.contains(key);
    }

    /** @param selected by set and key; the set is "" for an object that belongs to none */
    private Map<String, Leftover> leftovers(BiPredicate<String, String> selected, Set<String> deleteData) {
        var record = store.record();
        var owners = new TreeMap<String, String>();
        record.objects().keySet().forEach(key -> owners.put(key, ""));
        record.sets().forEach((set, keys) -> keys.forEach(key -> owners.put(key, set)));
        owners.entrySet().removeIf(each -> !selected.test(each.getValue(), each.getKey()));
        var staying = record.objects().keySet().stream()
                .filter(key -> !owners.containsKey(key) || (isVolume(key) && !deleteData.contains(id(key))))
                .toList();
        var leftovers = new LinkedHashMap<String, Leftover>();
        owners.forEach((key, set) -> {
            var contents = contents(key, staying);
            var fate = contents.isEmpty() || deleteData.contains(id(key)) ? Fate.DELETED : Fate.KEPT;
            leftovers.put(key, new Leftover(set, id(key), fate, contents));
        });
        return leftovers;
    }

    private static String contents(String key, List<String> staying) {
        if (!key.startsWith("Namespace ")) {
            return isVolume(key) ? "data" : "";
        }
        var inside = " " + key.substring(key.indexOf('/') + 1) + "/";
        var others = staying.stream().filter(other -> other.contains(inside)).count();
        return others == 0 ? "" : Count.of(others, "other object");
    }

    private static boolean isVolume(String key) {
        return key.startsWith("PersistentVolume");
    }

    /** Objects without a namespace are in "default". */
    private static String id(String key) {
        var kind = key.substring(0, key.indexOf(' '));
        var clusterWide = List.of("Namespace", "PersistentVolume", "CustomResourceDefinition")
                .contains(kind);
        return kind + "/" + key.substring(key.indexOf(clusterWide ? '/' : ' ') + 1);
    }

    private Pruned prune(Map<String, Leftover> leftovers) {
        var deleted = leftovers.entrySet().stream()
                .filter(each -> each.getValue().fate() == Fate.DELETED)
                .map(Map.Entry::getKey)
                .toList();
        delete(deleted);
        leaveSets(List.copyOf(leftovers.keySet()));
        return new Pruned(
                deleted.size(),
                leftovers.values().stream()
                        .filter(each -> each.fate() == Fate.KEPT)
                        .map(Leftover::titleWithContents)
                        .toList());
    }

    private void leaveSets(List<String> keys) {
        var leaving = Set.copyOf(keys);
        store.change(record -> {
            var sets = new TreeMap<>(record.sets());
            sets.replaceAll((set, members) ->
                    members.stream().filter(key -> !leaving.contains(key)).toList());
            return record.withSets(sets);
        });
    }

    private void delete(List<String> keys) {
        store.change(record -> {
            var objects = new TreeMap<>(record.objects());
            var workloads = new TreeMap<>(record.deployments());
            objects.keySet().removeAll(keys);
            keys.forEach(key -> workloads.remove(key.substring(key.indexOf(' ') + 1)));
            return record.withObjects(objects, workloads, record.podNetworkSinceMs());
        });
    }

    private static List<String> keys(List<KubeObject> objects) {
        return AppliedObject.of(objects).stream().map(AppliedObject::key).toList();
    }
}
