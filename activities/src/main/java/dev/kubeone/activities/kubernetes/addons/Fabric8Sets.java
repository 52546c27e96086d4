package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.activities.kubernetes.objects.ListedObjects;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.activities.kubernetes.objects.ObjectApply;
import dev.kubeone.activities.kubernetes.objects.ObjectComparison;
import dev.kubeone.activities.kubernetes.objects.SetMembers;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.facts.RefusedObject;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.ObjectSets;
import dev.kubeone.steps.kubernetes.Pruned;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies, compares and prunes sets of objects. */
public record Fabric8Sets(ApiCalls api) implements ObjectSets {
    @Override
    public int apply(Map<String, List<KubeObject>> sets) {
        return applyAll(sets).stream().mapToInt(Applied::changed).sum();
    }

    @Override
    public Changes applyAndPrune(Map<String, List<KubeObject>> sets, Set<String> deleteData) {
        var applied = applyAll(sets);
        var pruned = api.call("prune the objects of " + String.join(", ", sets.keySet()), client -> {
            var pruner = new Pruner(client, deleteData);
            var left = applied.stream().flatMap(each -> each.left().stream()).toList();
            var result = pruner.carryOut(pruner.decideUnlessReleased(left));
            applied.forEach(each -> new ApplySet(client, each.name()).write(each.kinds()));
            return result;
        });
        return new Changes(applied.stream().mapToInt(Applied::changed).sum(), pruned);
    }

    /**
     * The result of applying one set.
     *
     * @param kinds the kinds of the desired objects
     * @param left the members that are no longer desired
     */
    private record Applied(String name, Set<String> kinds, int changed, Set<String> uids, List<HasMetadata> left) {}

    private List<Applied> applyAll(Map<String, List<KubeObject>> sets) {
        var applied = new ArrayList<Applied>();
        sets.forEach((name, objects) ->
                applied.add(api.call("apply the objects of " + name, client -> apply(client, name, objects))));
        // An object may have moved to a set that was applied later.
        var wanted = applied.stream().flatMap(each -> each.uids().stream()).collect(Collectors.toSet());
        return applied.stream()
                .map(each -> new Applied(
                        each.name(),
                        each.kinds(),
                        each.changed(),
                        each.uids(),
                        each.left().stream()
                                .filter(object ->
                                        !wanted.contains(object.getMetadata().getUid()))
                                .toList()))
                .toList();
    }

    private static Applied apply(KubernetesClient client, String name, List<KubeObject> given) {
        var set = new ApplySet(client, name);
        var objects = members(client, set, given);
        var wanted = kinds(objects);
        var all = new TreeSet<>(set.kinds());
        all.addAll(wanted);
        // The kinds first, so that the next attempt finds every object after a crash.
        set.write(all);
        var applied = new ObjectApply(client).all(objects);
        var there = SetMembers.of(client, all);
        there.stream()
                .filter(object -> set.has(object) && Pruner.isKept(object))
                .forEach(object ->
                        Metadata.change().withLabel(Pruner.KEPT_LABEL, null).applyTo(client, object));
        return new Applied(name, wanted, applied.changed(), applied.uids(), set.prunable(there));
    }

    @Override
    public Pruned prune(List<String> sets, Set<String> objects, Set<String> deleteData) {
        return api.call("prune objects that were removed from the manifest", client -> {
            var removed = sets.stream().map(name -> new ApplySet(client, name)).toList();
            var left = new LinkedHashMap<String, HasMetadata>();
            var kept = deleteData.isEmpty() ? List.<HasMetadata>of() : Pruner.kept(client);
            Stream.of(
                            ApplySet.prunable(client, removed).stream(),
                            ApplySet.named(client, objects).stream(),
                            kept.stream().filter(object -> deleteData.contains(Metadata.id(object))))
                    .flatMap(found -> found)
                    .forEach(object -> left.put(object.getMetadata().getUid(), object));
            var pruner = new Pruner(client, deleteData);
            var pruned = pruner.carryOut(pruner.decideUnlessReleased(List.copyOf(left.values())));
            removed.forEach(ApplySet::delete);
            return pruned;
        });
    }

    @Override
    public Comparison compare(Map<String, List<KubeObject>> sets, List<String> uninstalled, Set<String> deleteData) {
        return api.call("compare the objects of " + String.join(", ", sets.keySet()), client -> {
            var wanted = new TreeMap<String, List<HasMetadata>>();
            sets.forEach((name, objects) -> wanted.put(name, members(client, new ApplySet(client, name), objects)));
            var kinds = new TreeMap<String, Set<String>>();
            ParallelQueries.map(sets.keySet(), name -> Map.entry(name, new ApplySet(client, name).kinds()))
                    .forEach(set -> kinds.put(set.getKey(), set.getValue()));
            kinds.forEach((name, ofSet) -> ofSet.addAll(kinds(wanted.getOrDefault(name, List.of()))));
            var there = SetMembers.of(
                    client, kinds.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
            var compared = compared(client, wanted, new ListedObjects(there));
            var differences = new TreeMap<String, List<Difference>>();
            compared.forEach((name, objects) -> differences.put(
                    name,
                    objects.stream().flatMap(each -> each.found().stream()).toList()));
            var live = compared.values().stream()
                    .flatMap(List::stream)
                    .flatMap(each -> each.live().stream())
                    .toList();
            return new Comparison(
                    differences,
                    new PruningPreview(client, live, deleteData).leftovers(kinds, there, uninstalled),
                    live.stream()
                            .filter(object -> !HelmOwnership.owner(object).isEmpty())
                            .map(Metadata::id)
                            .toList(),
                    refused(compared));
        });
    }

    private static List<RefusedObject> refused(Map<String, List<ObjectComparison>> compared) {
        var changing = compared.values().stream()
                .flatMap(List::stream)
                .filter(each -> !each.found().isEmpty())
                .map(ObjectComparison::wanted)
                .toList();
        return compared.entrySet().stream()
                .flatMap(set -> set.getValue().stream()
                        .flatMap(each -> each.refusal().stream())
                        .filter(refusal -> changing.stream().noneMatch(refusal::mayDependOn))
                        .map(refusal -> refusal.asFact(set.getKey())))
                .toList();
    }

    private static Map<String, List<ObjectComparison>> compared(
            KubernetesClient client, Map<String, List<HasMetadata>> wanted, ListedObjects listed) {
        var compared = new TreeMap<String, List<ObjectComparison>>();
        wanted.forEach((name, objects) -> compared.put(
                name,
                objects.stream()
                        .map(object -> new ObjectComparison(client, object, listed))
                        .toList()));
        ParallelQueries.map(compared.values().stream().flatMap(List::stream).toList(), ObjectComparison::differences);
        return compared;
    }

    private static List<HasMetadata> members(KubernetesClient client, ApplySet set, List<KubeObject> given) {
        var objects = Fabric8Objects.typed(client, given);
        objects.forEach(set::mark);
        new WebhookCertificates(client, Instant.now()).complete(objects);
        return objects;
    }

    private static Set<String> kinds(List<HasMetadata> objects) {
        return objects.stream().map(ApplySet::kind).collect(Collectors.toCollection(TreeSet::new));
    }
}
