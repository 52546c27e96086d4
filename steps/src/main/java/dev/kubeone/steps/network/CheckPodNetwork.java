package dev.kubeone.steps.network;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks that a pod on the node can reach the API server's Service and the cluster DNS. */
@Does(value = "check the pod network", gate = true, needsNode = true, readOnly = true)
@Uses({"firewall/forwarding.sh", "network/in-pod.sh"})
public final class CheckPodNetwork implements HostScript<CheckPodNetwork.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /**
     * @param image the image of the probe pod
     * @param cordoned present if the node is cordoned during the check
     */
    public record Inputs(String node, String image, String dnsName, Optional<Boolean> cordoned) {}

    /**
     * The script's inputs, which are available once the pod is running.
     *
     * @param dnsElsewhere DNS pods on other nodes; a response from the same node does not prove connectivity between
     *     hosts
     */
    public record Environment(
            String podUid, String dnsName, String apiAddress, String dnsAddress, List<String> dnsElsewhere) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return planned(
                Need.of(this, host, "verify cluster health at the end of the run"), view, host, Optional.empty());
    }

    /** Plans the check before a node gets pods again. */
    public Optional<PlannedStep> afterMaintenance(ClusterView view, HostView host) {
        var need = Need.of(this, host, "must work before the node gets pods").after("maintenance");
        return planned(need, view, host, Optional.of(true));
    }

    private static Optional<PlannedStep> planned(
            Need<Inputs> need, ClusterView view, HostView host, Optional<Boolean> cordoned) {
        var manifest = view.manifest();
        return need.inputs(new Inputs(
                        host.nodeName(),
                        manifest.containerRuntime().containerd().sandboxImage(),
                        "kubernetes.default.svc." + manifest.clusterNetwork().serviceDomainName(),
                        cordoned))
                .timeoutSeconds(480)
                .attempts(3)
                .skippable()
                .interruptible()
                .planned();
    }

    @Override
    public Class<Environment> environment() {
        return Environment.class;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try {
            return check(context, inputs);
        } catch (RuntimeException e) {
            // A cancellation interrupts the check, which would leave the pod behind.
            if (Thread.interrupted()) {
                try (var api = context.api()) {
                    api.probes().delete(inputs.node());
                } finally {
                    Thread.currentThread().interrupt();
                }
            }
            throw e;
        }
    }

    private StepResult check(StepContext context, Inputs inputs) {
        var node = inputs.node();
        try (var api = context.api()) {
            api.probes().start(node, inputs.image());
            context.progress().await("a pod to run on " + node, LIMIT, () -> {
                var why = api.probes().whyNotRunning(node);
                if (why.isPresent()) {
                    // Replace the pod if it was evicted in the meantime.
                    api.probes().start(node, inputs.image());
                }
                return why;
            });
            // Wait for CoreDNS to find out which of its pods are on other nodes.
            context.progress()
                    .await(
                            "CoreDNS",
                            LIMIT,
                            () -> api.workloads()
                                    .whyNotAvailable("kube-system", "Deployment/coredns")
                                    // In a small cluster, one replica can be waiting for the cordoned node.
                                    .filter(why -> inputs.cordoned().isEmpty()
                                            || api.services()
                                                    .podsElsewhere("kube-system", "kube-dns", node)
                                                    .isEmpty()));
            var environment = new Environment(
                    api.probes().start(node, inputs.image()),
                    inputs.dnsName(),
                    api.services().address("default", "kubernetes"),
                    api.services().address("kube-system", "kube-dns"),
                    api.services().podsElsewhere("kube-system", "kube-dns", node));
            context.runJob(script(""), environment);
            api.probes().delete(node);
            return new StepResult(false, "Services, DNS and pods on other nodes are reachable", 0);
        }
    }
}
