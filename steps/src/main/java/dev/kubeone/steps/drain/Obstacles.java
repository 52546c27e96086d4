package dev.kubeone.steps.drain;

import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes what blocks a drain: the budgets, the pods, their owners and the start time. Has no side effects. */
final class Obstacles {
    private static final int NAMED = 4;

    /** Tolerance beyond a pod's termination grace period. */
    static final Duration OVERDUE = Duration.ofSeconds(30);

    private final List<Budget> budgets;
    private final Instant now;
    private final Function<Budget, Optional<String>> whyUnhealthy;

    /** @param whyUnhealthy called for budgets with an unhealthy pod */
    Obstacles(List<Budget> budgets, Instant now, Function<Budget, Optional<String>> whyUnhealthy) {
        this.budgets = budgets;
        this.now = now;
        this.whyUnhealthy = whyUnhealthy;
    }

    /** @param refusals the API server's responses by pod UID */
    String text(PodsToMove pods, Map<String, Refusal> refusals) {
        var parts = new ArrayList<String>();
        parts.addAll(forbidden(pods.forbidden()));
        parts.addAll(refused(pods.toAsk(), refusals));
        leaving(pods.leaving()).ifPresent(parts::add);
        return parts.isEmpty() ? "evicting pods" : String.join("; ", parts);
    }

    /** "shop/web-1, shop/web-2 of Deployment web". */
    static String named(List<NodePod> pods) {
        var names = pods.stream().limit(NAMED).map(NodePod::key).collect(Collectors.joining(", "));
        var more = pods.size() > NAMED ? " and " + (pods.size() - NAMED) + " more" : "";
        var owners = pods.stream()
                .map(NodePod::owner)
                .filter(owner -> !owner.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        return names + more + (owners.isEmpty() ? "" : " of " + String.join(", ", owners));
    }

    static List<String> forbidden(List<NodePod> pods) {
        var unmanaged = pods.stream().filter(PodsToMove::unmanaged).toList();
        var withData = pods.stream().filter(pod -> !PodsToMove.unmanaged(pod)).toList();
        var parts = new ArrayList<String>();
        if (!unmanaged.isEmpty()) {
            parts.add("no controller would recreate " + named(unmanaged) + ", and drain.unmanaged is set to refuse");
        }
        if (!withData.isEmpty()) {
            parts.add(named(withData) + " would lose data in emptyDir volumes, and drain.emptyDir is set to refuse");
        }
        return parts;
    }

    private List<String> refused(List<NodePod> pods, Map<String, Refusal> refusals) {
        var byBudgets = new LinkedHashMap<List<Budget>, List<NodePod>>();
        pods.stream()
                .filter(pod -> refusals.containsKey(pod.uid()))
                .forEach(pod -> byBudgets
                        .computeIfAbsent(covering(pod), none -> new ArrayList<>())
                        .add(pod));
        return byBudgets.entrySet().stream()
                .map(entry -> sentence(entry.getKey(), entry.getValue(), refusals))
                .toList();
    }

    private List<Budget> covering(NodePod pod) {
        return budgets.stream().filter(budget -> budget.covers(pod)).toList();
    }

    private String sentence(List<Budget> budgets, List<NodePod> pods, Map<String, Refusal> refusals) {
        var first = Objects.requireNonNull(refusals.get(pods.get(0).uid()), "the pod has no recorded refusal");
        if (budgets.isEmpty()) {
            return "the API server has refused to evict " + named(pods) + " since " + StepTime.text(first.since())
                    + ": " + first.why();
        }
        if (budgets.size() > 1) {
            return "budgets "
                    + budgets.stream().map(Budget::key).collect(Collectors.joining(" and "))
                    + " select the same pods, which prevents eviction of " + named(pods)
                    + "; keep only one of the budgets";
        }
        var budget = budgets.get(0);
        var since = budget.exhaustedSince() == null ? first.since() : budget.exhaustedSince();
        return "budget " + budget.key() + " (" + budget.rule() + ") has blocked eviction of " + named(pods) + " since "
                + StepTime.text(since)
                + ": " + budget.healthy() + " of " + budget.expected() + " pods are healthy, " + budget.wanted()
                + " required"
                + (budget.healthy() < budget.expected()
                        ? whyUnhealthy
                                .apply(budget)
                                .map(why -> ". " + why.replaceFirst("\\.$", ""))
                                .orElse("")
                        : "");
    }

    private Optional<String> leaving(List<NodePod> pods) {
        if (pods.isEmpty()) {
            return Optional.empty();
        }
        var overdue = pods.stream().filter(pod -> overdue(pod, now)).toList();
        if (!overdue.isEmpty()) {
            return Optional.of(named(overdue) + " should have terminated by "
                    + StepTime.text(overdue.get(0).ending().orElseThrow())
                    + "; check the node's kubelet and the pods' finalizers");
        }
        var last = pods.stream()
                .flatMap(pod -> pod.ending().stream())
                .max(Instant::compareTo)
                .orElseThrow();
        return Optional.of(named(pods) + " must terminate by " + StepTime.text(last));
    }

    /** Whether a pod has exceeded its grace period by more than {@link #OVERDUE}. */
    static boolean overdue(NodePod pod, Instant now) {
        return pod.ending().filter(end -> end.plus(OVERDUE).isBefore(now)).isPresent();
    }

    /**
     * A rejected eviction.
     *
     * @param since the time of the first rejection
     * @param askedAt the time of the last attempt
     */
    record Refusal(String why, Instant since, Instant askedAt) {}
}
