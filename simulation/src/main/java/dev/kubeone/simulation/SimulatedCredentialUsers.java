package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.CredentialUsers;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Simulated clusters have no tokens or certificates. */
record SimulatedCredentialUsers() implements CredentialUsers {
    @Override
    public List<TokenPod> pods() {
        return List.of();
    }

    @Override
    public Map<String, String> tokenSecrets() {
        return Map.of();
    }

    @Override
    public Map<String, Instant> nodes() {
        return Map.of();
    }

    @Override
    public Map<String, String> caBundles() {
        return Map.of();
    }

    @Override
    public void restart(String namespace, String workload, Instant at) {
        throw new IllegalArgumentException(workload + " has no pod with a token");
    }
}
