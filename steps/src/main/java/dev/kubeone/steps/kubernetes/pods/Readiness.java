package dev.kubeone.steps.kubernetes.pods;

import java.util.Optional;

/**
 * How far the rollout of a Deployment, DaemonSet or StatefulSet is.
 *
 * @param progress grows when a pod is updated or becomes available
 * @param problem why it is not ready, with a pod and that pod's own reason where there is one; "" if it is ready
 */
public record Readiness(int progress, String problem) {
    public static final Readiness READY = new Readiness(0, "");

    public Optional<String> whyNotReady() {
        return problem.isEmpty() ? Optional.empty() : Optional.of(problem);
    }
}
