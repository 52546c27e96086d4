package dev.kubeone.steps.drain;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.steps.drain.Obstacles.Refusal;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Empties one node. Everything it must remember is in the cluster: pods that are gone, and a note on the node of who
 * closed it and when, so that another attempt goes on where one was cut off.
 */
public final class Drain {
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

    private final StepContext context;
    private final String node;
    private final DrainPolicy policy;
    private final boolean forcedNow;
    private final Map<String, Refusal> refusals = new HashMap<>();
    private final Set<String> evicted = new LinkedHashSet<>();
    private final Set<String> deleted = new LinkedHashSet<>();
    private final Set<String> dropped = new HashSet<>();
    private final Map<String, NodePod> lost = new LinkedHashMap<>();
    private boolean told;
    private int staying;

    /** @param planned how pods are to be moved, unless somebody has forced the drain meanwhile */
    public Drain(StepContext context, String node, DrainPolicy planned) {
        this.context = context;
        this.node = node;
        this.forcedNow = !context.forcedBy().isEmpty();
        this.policy = forcedNow ? forced(planned, context.forcedBy()) : planned;
    }

    private static DrainPolicy forced(DrainPolicy planned, String who) {
        return new DrainPolicy(0, 0, 0, Then.force, who, planned.emptyDir(), planned.unmanaged());
    }

    /** What of these pods the policy does not let go, one sentence for each reason; none where it forces them in the end. */
    public static List<String> forbidden(List<NodePod> pods, DrainPolicy policy) {
        return policy.then() == Then.force
                ? List.of()
                : Obstacles.forbidden(PodsToMove.of(pods, policy, false).forbidden());
    }

    /** Returns when the node is empty. */
    public StepResult run() {
        var cordon = cordon();
        var ladder = new Escalation(policy, cordon.since());
        var limit = Duration.ofSeconds(context.input().step().policy().timeoutSeconds());
        context.progress().await("node " + node + " to drain", limit, () -> look(ladder));
        var changed = !evicted.isEmpty() || !deleted.isEmpty() || cordon.now();
        return new StepResult(changed, message(cordon), 0);
    }

    private Cordon cordon() {
        try (var api = context.api()) {
            return api.nodes()
                    .cordon(
                            node,
                            context.input().runId() + "/"
                                    + context.input().step().id());
        }
    }

    /** Asks whoever may be asked now; what is still in the way. */
    private Optional<String> look(Escalation ladder) {
        try (var api = context.api()) {
            var now = context.progress().time().now();
            var clock = ladder.at(now);
            var forced = policy.then() == Then.force && (forcedNow || clock == EscalationLevel.LAST);
            // What is still there after it was deleted without time to end has a finalizer, which is its owner's
            // affair.
            var there = api.drains().podsOn(node).stream()
                    .filter(pod -> !dropped.contains(pod.uid()))
                    .toList();
            var pods = PodsToMove.of(there, policy, forced);
            // Time changes nothing about what the policy forbids.
            var rung = pods.forbidden().isEmpty() || policy.then() == Then.force ? clock : EscalationLevel.LAST;
            staying = pods.staying();
            var budgets = refusals.isEmpty() ? List.<Budget>of() : api.drains().budgets();
            // As kubectl: nobody is disturbed for a drain that the policy stops anyway.
            if (pods.forbidden().isEmpty()) {
                ask(api, pods, budgets, rung, forced, now);
            }
            return pods.none() ? Optional.empty() : Optional.of(obstacle(api, ladder, rung, pods, now));
        }
    }

    private void ask(
            ClusterApi api, PodsToMove pods, List<Budget> budgets, EscalationLevel rung, boolean forced, Instant now) {
        for (var pod : pods.toAsk()) {
            var before = refusals.get(pod.uid());
            if (forced) {
                api.drains().delete(pod, false);
                noteIfLost(pod);
                deleted.add(pod.uid());
                refusals.remove(pod.uid());
            } else if (before == null || due(before, pod, budgets, rung, now)) {
                evict(api, pod, before, now);
            }
        }
        if (forced) {
            pods.leaving().stream().filter(pod -> Obstacles.overdue(pod, now)).forEach(pod -> {
                api.drains().delete(pod, true);
                deleted.add(pod.uid());
                dropped.add(pod.uid());
            });
        }
    }

    /** As soon as its budget has room, and now and then in case that it does not tell. */
    private static boolean due(Refusal before, NodePod pod, List<Budget> budgets, EscalationLevel rung, Instant now) {
        var room = budgets.stream().anyMatch(budget -> budget.covers(pod) && budget.allowed() > 0);
        var pause = room ? SHORTEST_PAUSE : Escalation.pause(rung);
        return before.askedAt().plus(pause).isBefore(now);
    }

    private void evict(ClusterApi api, NodePod pod, @Nullable Refusal before, Instant now) {
        var eviction = api.drains().evict(pod);
        if (eviction.granted()) {
            evicted.add(pod.uid());
            noteIfLost(pod);
            refusals.remove(pod.uid());
        } else {
            refusals.put(pod.uid(), new Refusal(eviction.why(), before == null ? now : before.since(), now));
        }
    }

    private void noteIfLost(NodePod pod) {
        if (PodsToMove.irreplaceable(pod)) {
            lost.put(pod.uid(), pod);
        }
    }

    private String obstacle(ClusterApi api, Escalation ladder, EscalationLevel rung, PodsToMove pods, Instant now) {
        var held = Stream.of(
                        pods.toAsk().stream().filter(pod -> refusals.containsKey(pod.uid())),
                        pods.forbidden().stream(),
                        pods.leaving().stream().filter(pod -> Obstacles.overdue(pod, now)))
                .flatMap(each -> each)
                .toList();
        var obstacles =
                new Obstacles(held.isEmpty() ? List.of() : api.drains().budgets(), now, api.drains()::whyUnhealthy);
        var text = obstacles.text(pods, refusals);
        if (held.isEmpty()) {
            return text;
        }
        if (rung.compareTo(EscalationLevel.NOTIFY) >= 0) {
            tell(api, held, text);
        }
        if (rung == EscalationLevel.LAST) {
            giveUp(api, text);
        }
        return text + ". Retrying until " + StepTime.text(ladder.endOf(rung)) + ", then " + ladder.after(rung);
    }

    private void tell(ClusterApi api, List<NodePod> held, String text) {
        if (!told) {
            api.drains().warnOwners(node, held, text);
            context.progress().line("recorded warning events for the pod owners");
            told = true;
        }
    }

    /** The clocks start over when a person says retry. */
    private void giveUp(ClusterApi api, String text) {
        if (policy.then() == Then.force) {
            return;
        }
        var skip = policy.then() == Then.skip;
        if (skip) {
            api.nodes().uncordon(node);
        } else {
            api.nodes().forgetDrain(node);
        }
        throw new OperatorException(
                skip ? FailureKind.DONE_IN_PART : FailureKind.WAITING_FOR_DECISION,
                "drain node " + node,
                "",
                text,
                "add replicas, fix unhealthy pods or relax the budget, then retry; to continue without evicting these"
                        + " pods, skip the step; to delete them regardless of their budgets, run: kubeone-client force "
                        + context.input().cluster() + " --step "
                        + context.input().step().id());
    }

    private String message(Cordon cordon) {
        var parts = new StringBuilder();
        var moved = (int) evicted.stream().filter(uid -> !lost.containsKey(uid)).count();
        parts.append(evicted.isEmpty() && deleted.isEmpty() ? "no pods to evict" : Count.of(moved, "pod") + " evicted");
        if (!deleted.isEmpty()) {
            parts.append(", ").append(deleted.size()).append(" deleted regardless of their budgets, forced by ");
            parts.append(policy.forcedBy());
        }
        parts.append(", ").append(staying).append(" left on the node");
        if (!lost.isEmpty()) {
            parts.append("; removed with no controller to recreate them: ")
                    .append(Obstacles.named(List.copyOf(lost.values())));
        }
        parts.append(cordon.ours() ? "" : "; the node was already cordoned and remains cordoned");
        return parts.toString();
    }
}
