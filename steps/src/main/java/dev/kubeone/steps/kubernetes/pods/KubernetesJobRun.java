package dev.kubeone.steps.kubernetes.pods;

/**
 * The status of a Kubernetes Job.
 *
 * @param says the failure reason or the number of active pods, as Kubernetes reports it
 */
public record KubernetesJobRun(String name, State state, String says) {
    public enum State {
        RUNNING,
        SUCCEEDED,
        FAILED,
        /** The pod of a hook exited with code 75. */
        NOT_YET
    }
}
