package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Pods with other name servers would bypass the node-local cache. */
final class OneSourceOfNameServers implements Rule {
    private static final String PATH = "clusterNetwork.clusterDNS";

    @Override
    public String sentence() {
        return "`clusterNetwork.clusterDNS` excludes `features.nodeLocalDNS.deploy`.";
    }

    @Override
    public List<String> fields() {
        return List.of(PATH);
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (!cluster.clusterNetwork().clusterDNS().isEmpty()
                && cluster.features().nodeLocalDNS().deploy()) {
            findings.problem(
                    PATH,
                    "cannot be combined with the node-local DNS cache",
                    "Set features.nodeLocalDNS.deploy to false");
        }
    }
}
