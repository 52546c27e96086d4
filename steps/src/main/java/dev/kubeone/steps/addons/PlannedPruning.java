package dev.kubeone.steps.addons;

import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.dns.DnsCacheGuards;
import dev.kubeone.steps.plan.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The objects that one step prunes, for display in the plan and for the step's inputs. */
public record PlannedPruning(ClusterView view, List<Leftover> leftovers) {
    /** The number of objects without user data that a plan lists, unless it lists all differences. */
    private static final int NAMED = 20;

    public static PlannedPruning of(ClusterView view, Predicate<Leftover> selected) {
        return new PlannedPruning(
                view, view.facts().api().leftovers().stream().filter(selected).toList());
    }

    /**
     * Whether user addons are pruned by {@link RemoveComponents} rather than when they are applied. A Helm release may
     * adopt their objects, and a namespace or CRD may be empty only after a removed addon is deleted.
     */
    static boolean deferred(ClusterView view) {
        return !view.manifest().helmReleases().isEmpty() || !removedSets(view).isEmpty();
    }

    /** Components and addons that are in the cluster but no longer in the manifest. */
    static List<String> removedSets(ClusterView view) {
        var present = view.facts().api().components();
        if (present.isEmpty()) {
            return List.of();
        }
        var wanted = view.components().stream().map(ObjectSet::name).collect(Collectors.toSet());
        return present.stream()
                .filter(name -> !wanted.contains(name) && !DnsCacheGuards.DnsCacheInUse.keeps(view, name))
                .toList();
    }

    /** Objects with user data are listed first and are never omitted. */
    public List<Difference> differences() {
        var differences = new ArrayList<Difference>();
        leftovers.stream()
                .filter(each -> !each.contents().isEmpty())
                .forEach(each -> differences.add(difference(each)));
        var others =
                leftovers.stream().filter(each -> each.contents().isEmpty()).toList();
        var named = view.allDifferences() ? others.size() : Math.min(NAMED, others.size());
        others.subList(0, named).forEach(each -> differences.add(difference(each)));
        if (named < others.size()) {
            differences.add(Difference.because(Count.of(others.size() - named, "more object") + " to prune"));
        }
        return differences;
    }

    private Difference difference(Leftover leftover) {
        return switch (leftover.fate()) {
            case KEPT -> Difference.because(leftover.titleWithContents() + " is kept");
            case LEFT_TO_RELEASE -> Difference.because(leftover.title() + " is left to its Helm release");
            case DELETED ->
                mayBeAdopted(leftover)
                        ? Difference.unwantedUnless(leftover.titleWithContents(), "a Helm release takes it over")
                        : Difference.unwanted(leftover.titleWithContents());
        };
    }

    /** A built-in component that remains enabled is pruned before any release is deployed. */
    private boolean mayBeAdopted(Leftover leftover) {
        return !view.manifest().helmReleases().isEmpty()
                && !leftover.ofRelease()
                && view.components().stream()
                        .noneMatch(set -> !set.own() && set.name().equals(leftover.owner()));
    }

    public Optional<List<String>> objects() {
        return input(leftovers.stream().map(Leftover::object).toList());
    }

    /** Returns only the objects that the plan shows as deleted. A step never deletes other data. */
    public Optional<List<String>> deleteData() {
        var addons = view.manifest().addons();
        var allowed = addons == null ? List.<String>of() : addons.deleteData();
        return input(leftovers.stream()
                .filter(each -> each.fate() == Leftover.Fate.DELETED)
                .filter(each -> !each.contents().isEmpty() || allowed.contains(each.object()))
                .map(Leftover::object)
                .toList());
    }

    /** An empty list is omitted, as in plans of earlier versions. */
    public static Optional<List<String>> input(List<String> objects) {
        return objects.isEmpty() ? Optional.empty() : Optional.of(objects);
    }

    public static Set<String> set(Optional<List<String>> input) {
        return Set.copyOf(input.orElse(List.of()));
    }
}
