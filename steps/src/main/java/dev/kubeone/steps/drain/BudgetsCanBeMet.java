package dev.kubeone.steps.drain;

import dev.kubeone.model.facts.SafetyFacts.BudgetFacts;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Stream;

/** Checks that no PodDisruptionBudget requires all of its pods, which would block a drain indefinitely. */
public final class BudgetsCanBeMet implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return forced(view)
                ? List.of()
                : unmeetable(view)
                        .map(budget -> blocker(
                                "budget " + budget.name(),
                                demand(budget) + ", so none of them can be evicted",
                                "add replicas or relax the budget; if a controller releases it when the node is cordoned, add it to drain.releasedBudgets; otherwise set drain.then: force with"
                                        + " drain.forcedBy in the manifest"))
                        .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var overridden = forced(view)
                ? unmeetable(view)
                        .map(budget -> "budget " + budget.name() + ": " + demand(budget)
                                + "; its pods will be deleted, forced by "
                                + view.manifest().drain().forcedBy())
                : Stream.<String>empty();
        var released = budgets(view)
                .filter(budget -> demandsAll(budget) && isReleased(view, budget))
                .map(budget -> "budget " + budget.name() + ": " + demand(budget)
                        + "; the drain waits for its controller to release it after the cordon");
        return Stream.concat(
                        Stream.concat(overridden, released),
                        budgets(view)
                                .filter(budget -> !demandsAll(budget) && budget.allowed() == 0)
                                .map(budget -> "budget " + budget.name() + " currently allows no disruptions: "
                                        + budget.healthy() + " of "
                                        + budget.expected() + " pods are healthy, " + budget.wanted()
                                        + " required; the drain will wait"))
                .toList();
    }

    private static Stream<BudgetFacts> unmeetable(ClusterView view) {
        return budgets(view).filter(budget -> demandsAll(budget) && !isReleased(view, budget));
    }

    private static boolean isReleased(ClusterView view, BudgetFacts budget) {
        return view.facts().api().safety().contents().releasedBudgets().contains(budget.name())
                || view.manifest().drain().releasedBudgets().stream()
                        .anyMatch(pattern -> budget.name()
                                .matches(pattern.replace(".", "\\.").replace("*", "[^/]*")));
    }

    private static Stream<BudgetFacts> budgets(ClusterView view) {
        return view.facts().api().safety().budgets().stream();
    }

    private static boolean demandsAll(BudgetFacts budget) {
        return budget.expected() > 0 && budget.wanted() >= budget.expected();
    }

    private static String demand(BudgetFacts budget) {
        return budget.rule() + " requires " + budget.wanted() + " healthy pods of " + budget.expected();
    }

    private static boolean forced(ClusterView view) {
        return view.manifest().drain().then() == Then.force;
    }
}
