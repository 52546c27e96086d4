package dev.kubeone.steps.controlplane;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.EtcdHealth;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The gate between two control planes. Checks from the other members that the upgraded control plane is healthy again.
 */
@Does(value = "check the control plane", gate = true, needsNode = true)
public final class CheckControlPlane implements HostStep<CheckControlPlane.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** A renewal since an older reading would not show that the leader is still alive. */
    private static final Duration RECENT = Duration.ofSeconds(5);

    private static final List<String> LED = List.of("kube-controller-manager", "kube-scheduler");

    /**
     * @param members the expected number of etcd members; defaults to the number of control planes in the manifest
     * @param waiting comma-separated control planes in the manifest that have not joined yet and are not queried
     */
    public record Inputs(String node, Optional<Integer> members, Optional<String> waiting) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return NodeVersion.controlPlaneDiffers(view, host)
                ? planned(moving(host), view, host, Optional.empty())
                : Optional.empty();
    }

    /**
     * Plans the check after a kubelet upgrade. A kubelet of a different minor version restarts the control plane pods.
     */
    public Optional<PlannedStep> afterKubelet(ClusterView view, HostView host) {
        return NodeVersion.kubeletDiffers(view, host)
                ? planned(moving(host).after("kubelet"), view, host, Optional.empty())
                : Optional.empty();
    }

    /**
     * Plans the check after any other step that interrupts the host's control plane.
     *
     * @param members the expected number of etcd members, which exceeds the number in the manifest while removals are
     *     pending
     */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, int members) {
        return planned(touched(host), view, host, Optional.of(members));
    }

    /** Plans the check after the named step. A host can have several checks in one plan. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, int members, String step) {
        return planned(touched(host).after(step), view, host, Optional.of(members));
    }

    /** Plans the check on a remaining control plane after another one is removed. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, int members, HostView gone) {
        var need = Need.of(this, host, gone.name() + " was removed").after(gone.name());
        return planned(need, view, host, Optional.of(members));
    }

    private Need<Inputs> moving(HostView host) {
        return Need.of(this, host, "must be healthy before the next control plane is upgraded");
    }

    private Need<Inputs> touched(HostView host) {
        return Need.of(this, host, "must be healthy before the next control plane is changed");
    }

    private static Optional<PlannedStep> planned(
            Need<Inputs> need, ClusterView view, HostView host, Optional<Integer> members) {
        var waiting = view.waitingControlPlanes();
        var all = waiting.isEmpty()
                ? members
                : Optional.of(members.orElse(view.controlPlanes().size()));
        var names = waiting.isEmpty() ? Optional.<String>empty() : Optional.of(String.join(",", waiting));
        return need.inputs(new Inputs(host.nodeName(), all, names))
                .timeoutSeconds(1200)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var node = inputs.node();
        var witnesses = witnesses(context, inputs);
        var all = inputs.members().orElse(context.input().controlPlanes().size());
        var progress = context.progress();
        var first = new TreeMap<String, String>();
        var leaders = asking(context, inputs, api -> notLed(api, first));
        // The leases are renewed every two seconds, so their first reading precedes the other checks.
        var firstRead = progress.time().nanos();
        var unused = Progress.probe(leaders);
        // Mirror pods are not consulted: the kubelet can publish them two minutes late. See decision 33.
        progress.await(
                "the control plane on " + node,
                LIMIT,
                () -> ComponentHealth.problem(context, context.input().target()));
        progress.await(
                "node " + node,
                LIMIT,
                asking(context, inputs, api -> api.nodes().whyNotReady(node)));
        progress.await("all etcd members to be healthy", LIMIT, () -> EtcdHealth.problem(context, witnesses, all));
        progress.await(
                "etcd on " + node,
                LIMIT,
                () -> EtcdHealth.problem(context, List.of(context.input().target()), all));
        if (progress.time().nanos() - firstRead > RECENT.toNanos()) {
            first.clear();
        }
        progress.await("leader election", LIMIT, leaders);
        return new StepResult(
                false,
                "API, " + Count.of(all, "etcd member") + " and leaders are healthy, checked from " + names(witnesses),
                0);
    }

    /** Returns the other control planes, or the target itself if it is the only one. */
    private static List<HostConfig> witnesses(StepContext context, Inputs inputs) {
        var target = context.input().target().displayName();
        var waiting = List.of(inputs.waiting().orElse("").split(","));
        var members = context.input().controlPlanes().stream()
                .filter(host -> !waiting.contains(host.displayName()))
                .toList();
        var others = members.stream()
                .filter(host -> !host.displayName().equals(target))
                .toList();
        return others.isEmpty() ? members : others;
    }

    private static Supplier<Optional<String>> asking(
            StepContext context, Inputs inputs, Function<ClusterApi, Optional<String>> question) {
        var witnesses = witnesses(context, inputs);
        return () -> {
            try (var api = context.api(witnesses)) {
                return question.apply(api);
            }
        };
    }

    /** A lease has a leader if it was renewed since the first check. This does not depend on any clock. */
    private static Optional<String> notLed(ClusterApi api, Map<String, String> first) {
        var waiting = new ArrayList<String>();
        for (var component : LED) {
            var now = api.controlPlanes().leaseRenewal(component).orElse("");
            if (now.isEmpty() || now.equals(first.computeIfAbsent(component, any -> now))) {
                waiting.add(component);
            }
        }
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of("lease not yet renewed by " + String.join(", ", waiting));
    }

    private static String names(List<HostConfig> hosts) {
        return String.join(", ", hosts.stream().map(HostConfig::displayName).toList());
    }
}
