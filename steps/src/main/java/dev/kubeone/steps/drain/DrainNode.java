package dev.kubeone.steps.drain;

import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Cordons a node and evicts its pods, respecting PodDisruptionBudgets.
 *
 * <p>When the policy's timeouts expire, the step fails with kind WAITING_FOR_DECISION, which parks the run, or with
 * DONE_IN_PART if the policy skips the node.
 */
@Does("drain the node")
public final class DrainNode implements HostStep<DrainNode.Inputs> {
    /** Time for pods to terminate, in addition to the escalation timeouts. */
    private static final int TIME_TO_END = 900;

    /** After this many seconds, Kubernetes has rescheduled the pods of a failed node. */
    private static final int PODS_MOVED = 420;

    /**
     * @param othersSeconds how long to wait for other nodes that stopped reporting, so that pods are not scheduled on
     *     them
     */
    public record Inputs(String node, Rules rules, Optional<Integer> othersSeconds) {
        public Inputs(String node, DrainPolicy policy, Optional<Integer> othersSeconds) {
            this(
                    node,
                    new Rules(
                            policy.waitSeconds(),
                            policy.notifySeconds(),
                            policy.retrySeconds(),
                            policy.then(),
                            policy.forcedBy(),
                            policy.emptyDir(),
                            policy.unmanaged()),
                    othersSeconds);
        }

        public DrainPolicy policy() {
            return new DrainPolicy(
                    rules.waitSeconds(),
                    rules.notifySeconds(),
                    rules.retrySeconds(),
                    rules.then(),
                    rules.forcedBy(),
                    rules.emptyDir(),
                    rules.unmanaged(),
                    List.of());
        }
    }

    /** The fields of {@link DrainPolicy} that a running drain needs. Open runs store them, so a new one must be optional. */
    public record Rules(
            int waitSeconds,
            int notifySeconds,
            int retrySeconds,
            DrainPolicy.Then then,
            String forcedBy,
            DrainPolicy.Pods emptyDir,
            DrainPolicy.Pods unmanaged) {}

    /** Needed if the kubelet will be replaced and the cluster has another node. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (host.node() == null || host.node().kubeletVersion().equals(view.version())) {
            return Optional.empty();
        }
        var alone = view.facts().api().nodes().size() == 1;
        return alone ? Optional.empty() : planned(view, host, "its kubelet will be replaced");
    }

    /** Plans the step regardless of the host's version. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, String reason) {
        return planned(host, reason, view.manifest().drain(), Optional.of(PODS_MOVED));
    }

    /** Plans the step with the given policy. */
    public Optional<PlannedStep> planned(
            HostView host, String reason, DrainPolicy policy, Optional<Integer> othersSeconds) {
        var patience = policy.waitSeconds() + policy.notifySeconds() + policy.retrySeconds() + othersSeconds.orElse(0);
        return Need.of(this, host, reason)
                .inputs(new Inputs(host.nodeName(), policy, othersSeconds))
                .mayBeForced()
                .timeoutSeconds(patience + TIME_TO_END)
                .attempts(6)
                .skippable()
                .interruptible()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        if (context.forcedBy().isEmpty()) {
            inputs.othersSeconds()
                    .map(Duration::ofSeconds)
                    .ifPresent(longest -> awaitOthers(context, inputs.node(), longest));
        }
        return new Drain(context, inputs.node(), inputs.policy()).run();
    }

    private static void awaitOthers(StepContext context, String node, Duration longest) {
        context.progress().await("the other nodes to respond", longest, () -> {
            try (var api = context.api()) {
                return api.nodes().silentBeside(node, longest).entrySet().stream()
                        .findFirst()
                        .map(silent -> silent.getKey() + " has not reported since " + StepTime.text(silent.getValue())
                                + "; start its host, or wait until "
                                + StepTime.text(silent.getValue().plus(longest)) + ", when its pods are rescheduled");
            }
        });
    }
}
