package dev.kubeone.steps.kubernetes;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.facts.RefusedObject;
import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Named sets of objects. The cluster records which objects belong to which set, so that exactly those that were removed from
 * a set are pruned.
 *
 * <p>Pruning keeps an object that has user data, or whose contents cannot be checked, unless {@code deleteData} names it. A
 * kept object leaves its set. Objects are named as in {@link Leftover#object()}.
 */
public interface ObjectSets {

    /**
     * Applies all objects server-side, in dependency order. Deletes nothing.
     *
     * @param sets objects by the name of their set
     * @return the number of objects created or changed
     */
    int apply(Map<String, List<KubeObject>> sets);

    /** Applies the sets, then prunes their other members. An object that moves between these sets is not pruned. */
    Changes applyAndPrune(Map<String, List<KubeObject>> sets, Set<String> deleteData);

    /**
     * Prunes whole sets and single objects together.
     *
     * @param sets names of the sets to remove with all their members
     * @param objects members of other sets, or objects that an earlier run kept
     */
    Pruned prune(List<String> sets, Set<String> objects, Set<String> deleteData);

    /**
     * Reports what applying and pruning would do. Changes nothing.
     *
     * @param sets objects by the name of their set; an empty list for a set that is to be removed
     * @param uninstalled Helm releases that are to be uninstalled afterwards, as {@code namespace/name}
     */
    Comparison compare(Map<String, List<KubeObject>> sets, List<String> uninstalled, Set<String> deleteData);

    /** @param applied the number of objects created or changed */
    record Changes(int applied, Pruned pruned) {}

    /**
     * The result of {@link #compare}.
     *
     * @param differences of the wanted objects, by the name of their set
     * @param leftovers members that are no longer wanted, objects with user data in the releases to uninstall, and the other
     *     objects that {@code deleteData} applies to
     * @param helmOwned wanted objects that currently belong to a Helm release
     * @param refused wanted objects that the API server refuses, unless another wanted object may change that
     */
    record Comparison(
            Map<String, List<Difference>> differences,
            List<Leftover> leftovers,
            List<String> helmOwned,
            List<RefusedObject> refused) {}
}
