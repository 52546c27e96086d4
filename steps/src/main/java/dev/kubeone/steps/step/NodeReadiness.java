package dev.kubeone.steps.step;

import java.time.Duration;

/** Waits until a node is Ready after one of its components was restarted. */
public final class NodeReadiness {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private NodeReadiness() {}

    public static void await(StepContext context, String node) {
        context.progress().await("node " + node + " to be Ready", LIMIT, () -> {
            try (var api = context.api()) {
                return api.nodes().whyNotReady(node);
            }
        });
    }
}
