package dev.kubeone.steps.kubernetes.pods;

import java.util.Map;

/**
 * Temporary pods and a Service for one observation of a cluster.
 *
 * @param running UIDs of the running pods, by node
 * @param failed why a pod is not running, by node
 * @param refusal the API server's reason for rejecting a pod or the Service, or ""
 * @param service name of the Service in kube-system that targets DNS, or ""
 * @param remove deletes the pods and the Service
 */
public record ProbeSet(
        Map<String, String> running, Map<String, String> failed, String refusal, String service, Runnable remove)
        implements AutoCloseable {
    public static final ProbeSet NONE = new ProbeSet(Map.of(), Map.of(), "", "", () -> {});

    public ProbeSet {
        running = Map.copyOf(running);
        failed = Map.copyOf(failed);
    }

    @Override
    public void close() {
        remove.run();
    }
}
