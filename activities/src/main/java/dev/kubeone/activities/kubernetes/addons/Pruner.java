package dev.kubeone.activities.kubernetes.addons;

import dev.kubeone.activities.kubernetes.objects.AnyName;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.facts.Leftover.Fate;
import dev.kubeone.steps.kubernetes.Pruned;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes objects that are no longer wanted, except those with user data. Every path that prunes uses it.
 *
 * @param deleteData objects that may be deleted with their data
 */
record Pruner(KubernetesClient client, Set<String> deleteData) {
    /** On objects that were kept for their data; they belong to no set. */
    static final String KEPT_LABEL = "kubeone.io/kept";

    /** @param contents see {@link Leftover#contents()} */
    record Decision(HasMetadata object, Fate fate, String contents) {
        Leftover leftover(String owner) {
            return new Leftover(owner, Metadata.id(object), fate, contents);
        }
    }

    /** The objects that earlier runs kept, and that no set contains again. */
    static List<HasMetadata> kept(KubernetesClient client) {
        return new UserData(client)
                .holders(KEPT_LABEL).stream()
                        .filter(object -> isKept(object)
                                && !ApplySet.isMember(object)
                                && object.getMetadata().getDeletionTimestamp() == null)
                        .toList();
    }

    static boolean isKept(HasMetadata object) {
        return !Metadata.label(object, KEPT_LABEL).isEmpty();
    }

    /** The UIDs of the objects that these decisions delete. */
    static Set<String> deleted(List<Decision> decisions) {
        return decisions.stream()
                .filter(decision -> decision.fate() == Fate.DELETED)
                .map(decision -> decision.object().getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    /** Like {@link #decide}, for objects of sets: those that a Helm release contains are not ours to delete. */
    List<Decision> decideUnlessReleased(List<HasMetadata> objects) {
        var released = objects.stream().collect(Collectors.partitioningBy(new HelmOwnership(client)::isInRelease));
        return Stream.concat(
                        released.getOrDefault(true, List.of()).stream()
                                .map(object -> new Decision(object, Fate.LEFT_TO_RELEASE, "")),
                        decide(released.getOrDefault(false, List.of()), Set.of()).stream())
                .toList();
    }

    /**
     * Decides on objects that are pruned together. Changes nothing.
     *
     * @param alsoDeleted UIDs of other objects that are deleted by then
     */
    List<Decision> decide(List<HasMetadata> objects, Set<String> alsoDeleted) {
        if (objects.isEmpty()) {
            return List.of();
        }
        var data = new UserData(client);
        var deleted = new HashSet<>(alsoDeleted);
        var decisions = new ArrayList<Decision>();
        var innermostFirst = objects.stream()
                .sorted(Comparator.comparingInt(object -> UserData.KINDS.indexOf(ApplySet.kind(object))))
                .toList();
        for (var object : innermostFirst) {
            var contents = data.in(object, deleted);
            var fate = contents.isEmpty() || mayLoseData(object, objects) ? Fate.DELETED : Fate.KEPT;
            if (fate == Fate.DELETED) {
                deleted.add(object.getMetadata().getUid());
            }
            decisions.add(new Decision(object, fate, contents));
        }
        return decisions;
    }

    /** A claim cannot be kept if its namespace is deleted. */
    private boolean mayLoseData(HasMetadata object, List<HasMetadata> pruned) {
        var namespace = UserData.NAMESPACE + "/" + object.getMetadata().getNamespace();
        return deleteData.contains(Metadata.id(object))
                || (deleteData.contains(namespace)
                        && pruned.stream().map(Metadata::id).anyMatch(namespace::equals));
    }

    /** Deletes dependents before what they depend on. */
    Pruned carryOut(List<Decision> decisions) {
        var kept = markSurvivors(decisions);
        var deleted = decisions.stream()
                .filter(decision -> decision.fate() == Fate.DELETED)
                .map(Decision::object)
                .sorted(Comparator.comparingInt(Fabric8Objects::order).reversed())
                .toList();
        deleted.forEach(object -> AnyName.resource(client, object)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete());
        return new Pruned(deleted.size(), kept);
    }

    /** Removes the objects that stay from their sets, so that the next plan is empty. Returns the kept ones. */
    List<String> markSurvivors(List<Decision> decisions) {
        decisions.stream()
                .filter(decision -> decision.fate() != Fate.DELETED)
                .forEach(decision -> ApplySet.leave()
                        .withLabel(KEPT_LABEL, decision.fate() == Fate.KEPT ? "true" : null)
                        .applyTo(client, decision.object()));
        return decisions.stream()
                .filter(decision -> decision.fate() == Fate.KEPT)
                .map(decision -> decision.leftover("").titleWithContents())
                .toList();
    }
}
