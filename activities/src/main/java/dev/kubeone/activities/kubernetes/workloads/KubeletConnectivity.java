package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.TimeLimit;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.steps.step.Parallel;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether the API servers can reach the kubelets. A node remains Ready if they cannot, because the kubelet
 * reports its status itself. The API servers only connect to it for logs, exec and metrics.
 */
record KubeletConnectivity(KubernetesClient client) {
    private static final int AT_ONCE = 16;
    private static final Duration SOON = Duration.ofSeconds(4);
    /** The timeout of the second attempt, in case the kubelet is only busy. */
    private static final Duration LATE = Duration.ofSeconds(10);

    /** Returns one symptom for each node whose kubelet does not respond. */
    List<Symptom> missing(List<String> nodes) {
        try {
            return Parallel.map(AT_ONCE, nodes, this::probe).stream()
                    .flatMap(Optional::stream)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted while probing kubelets", e);
        }
    }

    private Optional<Symptom> probe(String node) {
        return responds(node, SOON) || responds(node, LATE)
                ? Optional.empty()
                : Optional.of(
                        new Symptom(
                                "kubelet/" + node,
                                "the API servers cannot reach the kubelet on " + node
                                        + ", so logs, exec and metrics for its pods fail",
                                "allow connections from the API servers to TCP 10250 in the host firewall and in any network firewall"));
    }

    /**
     * An error response or an invalid certificate still proves that the kubelet is reachable. The API server itself
     * returns 502 to 504 if the kubelet does not respond.
     */
    private boolean responds(String node, Duration longest) {
        try {
            TimeLimit.within(longest, () -> client.raw("/api/v1/nodes/" + node + "/proxy/healthz"));
            return true;
        } catch (KubernetesClientException e) {
            return (e.getCode() > 0 && (e.getCode() < 502 || e.getCode() > 504))
                    || String.valueOf(e.getMessage()).matches("(?s).*(tls: |x509: ).*");
        }
    }
}
