package dev.kubeone.activities.kubernetes;

import dev.kubeone.model.facts.Symptom;
import dev.kubeone.steps.step.Parallel;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Whether the API servers reach the kubelets. A node stays Ready without: its kubelet reports to them, and they connect to it
 * only for logs, exec and metrics.
 */
final class KubeletConnectivity {
    private static final int AT_ONCE = 16;
    private static final Duration SOON = Duration.ofSeconds(4);
    /** For a second try: the kubelet may only be busy. */
    private static final Duration LATE = Duration.ofSeconds(10);

    private final KubernetesClient client;

    KubeletConnectivity(KubernetesClient client) {
        this.client = client;
    }

    /** One for each of the nodes whose kubelet does not answer. */
    List<Symptom> missing(List<String> nodes) {
        try {
            return Parallel.map(AT_ONCE, nodes, this::look).stream()
                    .flatMap(Optional::stream)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted while probing kubelets", e);
        }
    }

    private Optional<Symptom> look(String node) {
        return answers(node, SOON) || answers(node, LATE)
                ? Optional.empty()
                : Optional.of(new Symptom(
                        "kubelet/" + node,
                        "the API servers cannot reach the kubelet on " + node
                                + ", so logs, exec and metrics for its pods fail",
                        "allow connections from the API servers to TCP 10250 in the host firewall and in any network firewall"));
    }

    /**
     * An answer may be a refusal; 502 to 504 are the API server's own, when it has none. One that shows no good certificate is
     * there.
     */
    private boolean answers(String node, Duration longest) {
        try {
            TimeLimit.within(longest, () -> client.raw("/api/v1/nodes/" + node + "/proxy/healthz"));
            return true;
        } catch (KubernetesClientException e) {
            return (e.getCode() > 0 && (e.getCode() < 502 || e.getCode() > 504))
                    || String.valueOf(e.getMessage()).matches("(?s).*(tls: |x509: ).*");
        }
    }
}
