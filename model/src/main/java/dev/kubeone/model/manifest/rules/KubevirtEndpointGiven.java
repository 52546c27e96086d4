package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Without a load balancer, the address of the API server is not known in advance. */
final class KubevirtEndpointGiven implements Rule {
    @Override
    public String sentence() {
        return "KubeVirt machines without a load balancer require `apiEndpoint.host`.";
    }

    @Override
    public List<String> fields() {
        return List.of("controlPlane.nodeSets", "apiEndpoint.host", "cloudProvider.kubevirt.controlPlane.loadBalancer");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider.Kubevirt kubevirt = cluster.cloudProvider().kubevirt();
        boolean balanced = kubevirt != null
                && kubevirt.controlPlane() != null
                && kubevirt.controlPlane().loadBalancer() != null;
        boolean sets = kubevirt != null && !cluster.controlPlane().nodeSets().isEmpty();
        boolean unknown = cluster.apiEndpoint().host().isEmpty() && !findings.unreadWithin("apiEndpoint");
        if (sets && !balanced && unknown) {
            findings.problem(
                    "controlPlane.nodeSets",
                    "the API server address cannot be determined",
                    "Set apiEndpoint.host or cloudProvider.kubevirt.controlPlane.loadBalancer");
        }
    }
}
