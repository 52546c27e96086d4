package dev.kubeone.steps.controlplane;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.EtcdHealth;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks that nodes and static pods are ready, etcd is healthy, and CoreDNS is available. */
@Does(value = "check nodes, control planes, etcd and DNS", gate = true)
public final class CheckComponents implements ClusterStep<CheckComponents.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /**
     * @param hosts display names, in the order of the nodes
     * @param nodes names of all nodes
     * @param controlPlanes names of the control plane nodes
     */
    public record Inputs(List<String> hosts, List<String> nodes, List<String> controlPlanes) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return Need.of(this, "verify cluster health at the end of the run")
                .inputs(new Inputs(
                        view.servingHosts().stream().map(HostView::name).toList(),
                        names(view.servingHosts()),
                        names(view.controlPlanes())))
                .timeoutSeconds(900)
                .attempts(3)
                .skippable()
                .interruptible()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var nodes = notLeftOut(context, inputs.hosts(), inputs.nodes());
        try (var api = context.api()) {
            var progress = context.progress();
            progress.await("all nodes to be Ready", LIMIT, () -> notReady(api, nodes));
            for (var node : inputs.controlPlanes()) {
                progress.await(
                        "the control plane on " + node,
                        LIMIT,
                        () -> api.controlPlanes().whyNotRunning(node));
            }
            // An upgrade is checked before new control planes join.
            var members = context.input().controlPlanes().stream()
                    .filter(host -> inputs.hosts().contains(host.displayName()))
                    .toList();
            for (var host : members) {
                progress.await(
                        "the components of " + host.displayName(), LIMIT, () -> ComponentHealth.problem(context, host));
            }
            progress.await(
                    "all etcd members to be healthy",
                    LIMIT,
                    () -> EtcdHealth.problem(context, members, members.size()));
            progress.await(
                    "CoreDNS", LIMIT, () -> api.workloads().whyNotAvailable("kube-system", "Deployment/coredns"));
        }
        return new StepResult(
                false,
                Count.of(nodes.size(), "node") + " Ready, "
                        + inputs.controlPlanes().size() + " healthy etcd members, CoreDNS available",
                0);
    }

    /** Excludes the nodes of hosts that the run skipped. They need manual repair and must not block the run. */
    public static List<String> notLeftOut(StepContext context, List<String> hosts, List<String> nodes) {
        var leftOut = context.input().leftOut();
        return IntStream.range(0, nodes.size())
                .filter(n -> !leftOut.contains(hosts.get(n)))
                .mapToObj(nodes::get)
                .toList();
    }

    private static List<String> names(List<HostView> hosts) {
        return hosts.stream().map(HostView::nodeName).toList();
    }

    private static Optional<String> notReady(ClusterApi api, List<String> wanted) {
        var ready = api.facts().nodes().stream()
                .filter(node -> node.ready())
                .map(node -> node.name())
                .collect(Collectors.toSet());
        var missing = wanted.stream().filter(node -> !ready.contains(node)).toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of("not Ready: " + String.join(", ", missing));
    }
}
