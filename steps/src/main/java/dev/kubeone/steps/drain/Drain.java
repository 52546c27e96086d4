package dev.kubeone.steps.drain;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.steps.drain.Obstacles.Refusal;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.steps.step.Progress;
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
 * Drains one node. All state is in the cluster, including node annotations for the step that cordoned it and the start
 * time, so a retry resumes an interrupted drain.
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
    private boolean notified;
    private int staying;

    /** A terminating pod, once no other pod remains to be evicted. */
    private Optional<NodePod> awaited = Optional.empty();

    /** @param planned the policy to use unless an operator has since forced the drain */
    public Drain(StepContext context, String node, DrainPolicy planned) {
        this.context = context;
        this.node = node;
        this.forcedNow = !context.forcedBy().isEmpty();
        this.policy = forcedNow ? forced(planned, context.forcedBy()) : planned;
    }

    private static DrainPolicy forced(DrainPolicy planned, String who) {
        return new DrainPolicy(
                0, 0, 0, Then.force, who, planned.emptyDir(), planned.unmanaged(), planned.releasedBudgets());
    }

    /**
     * Returns one message for each reason why the policy forbids evicting these pods, or none if it eventually forces
     * deletion.
     */
    public static List<String> forbidden(List<NodePod> pods, DrainPolicy policy) {
        return policy.then() == Then.force
                ? List.of()
                : Obstacles.forbidden(PodsToMove.of(pods, policy, false).forbidden());
    }

    /** Returns when the node is empty. */
    public StepResult run() {
        var cordon = cordon();
        var escalation = new Escalation(policy, cordon.since());
        var limit = Duration.ofSeconds(context.input().step().policy().timeoutSeconds());
        context.progress().await("node " + node + " to drain", limit, () -> poll(escalation));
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

    /** Evicts the pods that are due and returns what still blocks the drain. */
    private Optional<String> poll(Escalation escalation) {
        try (var api = context.api()) {
            awaited.ifPresent(pod -> {
                // A failing watch must not keep the next poll from escalating.
                awaited = Optional.empty();
                api.drains().watch(pod, Progress.WATCH);
            });
            var now = context.progress().time().now();
            var clock = escalation.at(now);
            var forced = policy.then() == Then.force && (forcedNow || clock == EscalationLevel.LAST);
            // A pod that remains after deletion with no grace period has a finalizer, which its owner must handle.
            var there = api.drains().podsOn(node).stream()
                    .filter(pod -> !dropped.contains(pod.uid()))
                    .toList();
            var pods = PodsToMove.of(there, policy, forced);
            // Waiting does not help if the policy forbids eviction.
            var level = pods.forbidden().isEmpty() || policy.then() == Then.force ? clock : EscalationLevel.LAST;
            staying = pods.staying();
            awaited = pods.leaving().stream()
                    .findFirst()
                    .filter(any -> pods.toAsk().isEmpty());
            var budgets = refusals.isEmpty() ? List.<Budget>of() : api.drains().budgets();
            // Like kubectl, evict nothing if the policy will stop the drain anyway.
            if (pods.forbidden().isEmpty()) {
                evictDue(api, pods, budgets, level, forced, now);
            }
            return pods.none() ? Optional.empty() : Optional.of(obstacle(api, escalation, level, pods, now));
        }
    }

    private void evictDue(
            ClusterApi api, PodsToMove pods, List<Budget> budgets, EscalationLevel level, boolean forced, Instant now) {
        for (var pod : pods.toAsk()) {
            var before = refusals.get(pod.uid());
            if (forced) {
                api.drains().delete(pod, false);
                noteIfLost(pod);
                deleted.add(pod.uid());
                refusals.remove(pod.uid());
            } else if (before == null || due(before, pod, budgets, level, now)) {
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

    /** Retries as soon as the budget allows a disruption, and periodically in case its status does not show that. */
    private static boolean due(Refusal before, NodePod pod, List<Budget> budgets, EscalationLevel level, Instant now) {
        var room = budgets.stream().anyMatch(budget -> budget.covers(pod) && budget.allowed() > 0);
        var pause = room ? SHORTEST_PAUSE : Escalation.pause(level);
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

    private String obstacle(
            ClusterApi api, Escalation escalation, EscalationLevel level, PodsToMove pods, Instant now) {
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
        if (level.compareTo(EscalationLevel.NOTIFY) >= 0) {
            notifyOwners(api, held, text);
        }
        if (level == EscalationLevel.LAST) {
            giveUp(api, text);
        }
        return text + ". Retrying until " + StepTime.text(escalation.endOf(level)) + ", then "
                + escalation.after(level);
    }

    private void notifyOwners(ClusterApi api, List<NodePod> held, String text) {
        if (!notified) {
            api.drains().warnOwners(node, held, text);
            context.progress().line("recorded warning events for the pod owners");
            notified = true;
        }
    }

    /** The timers restart when an operator retries the step. */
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
        throw (skip ? FailureKind.DONE_IN_PART : FailureKind.WAITING_FOR_DECISION)
                .error(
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
