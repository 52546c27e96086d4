package dev.kubeone.steps.kubernetes.pods;

import java.time.Instant;

/**
 * A Deployment or StatefulSet.
 *
 * @param key "Deployment shop/web"
 * @param wanted how many replicas it shall have
 * @param available how many are available
 * @param made when it was created
 * @param refused what the API says against its pods, or "" where it takes them
 */
public record Workload(String key, int wanted, int available, Instant made, String refused) {
    public boolean whole() {
        return available >= wanted;
    }
}
