package dev.kubeone.steps.kubernetes.pods;

import java.util.Map;

/**
 * Pods and a Service that exist for one look at a cluster.
 *
 * @param running uids of the pods that run, by node
 * @param failed why a pod does not run, by node
 * @param refusal what the API said against a pod or the Service, or ""
 * @param service name of the Service in kube-system that leads to DNS; "" where there is none
 * @param remove deletes all of it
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
