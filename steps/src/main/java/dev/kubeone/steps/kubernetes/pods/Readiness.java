package dev.kubeone.steps.kubernetes.pods;

import java.util.Optional;

/**
 * The rollout status of a Deployment, DaemonSet or StatefulSet.
 *
 * @param progress increases when a pod is updated or becomes available
 * @param problem why it is not ready, including a pod's reason if available; "" if it is ready
 */
public record Readiness(int progress, String problem) {
    public static final Readiness READY = new Readiness(0, "");

    public Optional<String> whyNotReady() {
        return problem.isEmpty() ? Optional.empty() : Optional.of(problem);
    }
}
