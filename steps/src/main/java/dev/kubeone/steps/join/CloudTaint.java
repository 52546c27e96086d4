package dev.kubeone.steps.join;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.steps.step.StepContext;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The taint that marks a node as not yet initialized by a cloud controller manager. Kubelets set it when they register.
 */
public final class CloudTaint {
    private static final Taint TAINT =
            new Taint("node.cloudprovider.kubernetes.io/uninitialized", "true", "NoSchedule");

    private CloudTaint() {}

    public static boolean on(NodeFacts node) {
        return node.taints().stream().anyMatch(taint -> taint.key().equals(TAINT.key()));
    }

    /**
     * Taints a node that registered without it. Existing pods keep running; new pods are scheduled after the controller
     * removes it.
     */
    public static void set(StepContext context, String name) {
        try (var api = context.api()) {
            api.facts().nodes().stream()
                    .filter(node -> node.name().equals(name) && !on(node))
                    .forEach(node -> api.nodes()
                            .setMetadata(
                                    name,
                                    Map.of(),
                                    Map.of(),
                                    Stream.concat(node.taints().stream(), Stream.of(TAINT))
                                            .toList()));
        }
    }
}
