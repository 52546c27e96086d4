package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The nodes whose kubelet has stopped reporting. Waiting does not help their pods. */
record SilentNodes(KubernetesClient client) {
    /** A node that reports NotReady is not among them: its pod network may be the very component that fails. */
    Set<String> names() {
        return Pages.of(client.nodes())
                .filter(node -> node.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("Unknown")))
                .map(node -> node.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    /** Whether a workload serves, and lacks only pods on these nodes. A pod that is being deleted has a successor. */
    boolean explain(int wanted, int available, List<Pod> pods) {
        if (pods.stream().noneMatch(PodDiagnosis::ready)) {
            return false;
        }
        var silent = names();
        var stranded = pods.stream()
                .filter(pod -> !PodDiagnosis.ready(pod) && !pod.isMarkedForDeletion())
                .filter(pod -> PodDiagnosis.nodeOf(pod).filter(silent::contains).isPresent())
                .count();
        return available + stranded >= wanted;
    }
}
