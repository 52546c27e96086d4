package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Finding;
import java.util.List;

/**
 * Requests that findings be stored in the cluster and that new ones be reported. Later observations use the stored
 * findings to determine when each first occurred.
 *
 * @param findings all current findings; any other stored findings are removed
 */
public record FindingsRequest(KubeOneCluster manifest, List<Finding> findings) {
    public FindingsRequest {
        findings = List.copyOf(findings);
    }
}
