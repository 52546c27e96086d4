package dev.kubeone.steps.kubernetes.pods;

import java.time.Instant;

/**
 * A Deployment, StatefulSet or DaemonSet.
 *
 * @param key for example "Deployment shop/web"
 * @param wanted the desired number of replicas
 * @param made the creation time
 * @param refused the API server's reason for rejecting its pods, or ""
 */
public record Workload(String key, int wanted, int available, Instant made, String refused) {
    public boolean whole() {
        return available >= wanted;
    }
}
