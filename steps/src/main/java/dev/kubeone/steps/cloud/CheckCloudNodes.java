package dev.kubeone.steps.cloud;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.join.CloudTaint;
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

/** Waits until the cloud controller manager has initialized all nodes. An uninitialized node runs almost no pods. */
@Does(value = "check that the cloud provider has initialized the nodes", gate = true)
public final class CheckCloudNodes implements ClusterStep<CheckCloudNodes.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** A catalog component with a condition on this field initializes nodes. */
    private static final String EXTERNAL = "cloudProvider.external";

    /**
     * @param hosts display names, in the same order as the nodes
     * @param controllers namespace, kind and name of each controller; empty if the controller is user-managed
     */
    public record Inputs(List<String> hosts, List<String> nodes, List<String> controllers) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        if (!wanted(view)) {
            return Optional.empty();
        }
        return Need.of(this, "nodes must be initialized by the cloud controller manager")
                .inputs(new Inputs(
                        view.servingHosts().stream().map(HostView::name).toList(),
                        view.servingHosts().stream().map(HostView::nodeName).toList(),
                        WantedComponents.of(view.manifest()).stream()
                                .filter(CheckCloudNodes::initialises)
                                .flatMap(component -> component.ready().stream()
                                        .map(workload -> component.namespace() + "/" + workload))
                                .toList()))
                .timeoutSeconds(900)
                .attempts(3)
                .skippable()
                .interruptible()
                .planned();
    }

    @Override
    public boolean wanted(ClusterView view) {
        return view.manifest().cloudProvider().external();
    }

    private static boolean initialises(Component component) {
        return component.conditions().stream()
                .anyMatch(condition -> condition.field().equals(EXTERNAL));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var nodes = CheckComponents.notLeftOut(context, inputs.hosts(), inputs.nodes());
        try (var api = context.api()) {
            context.progress()
                    .await(
                            "the cloud controller manager to initialize all nodes",
                            LIMIT,
                            () -> waiting(api, nodes, inputs.controllers()));
        }
        return new StepResult(false, Count.of(nodes.size(), "node") + " initialized", 0);
    }

    /** Describes the uninitialized nodes and any unavailable controller workload. */
    private static Optional<String> waiting(ClusterApi api, List<String> nodes, List<String> controllers) {
        var waiting = api.facts().nodes().stream()
                .filter(node -> nodes.contains(node.name()))
                .filter(CloudTaint::on)
                .map(node -> node.name())
                .toList();
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        var why = controllers.stream()
                .map(controller -> controller.split("/", 2))
                .flatMap(parts -> api.workloads().whyNotAvailable(parts[0], parts[1]).stream())
                .findFirst()
                .orElse("check the logs of its pods in kube-system");
        return Optional.of("it has not initialized " + String.join(", ", waiting) + "; " + why);
    }
}
