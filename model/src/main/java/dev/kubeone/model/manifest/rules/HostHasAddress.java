package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** A host needs at least one address. Each address defaults to the other. */
final class HostHasAddress implements Rule {
    @Override
    public String sentence() {
        return "Every host requires a `publicAddress` or a `privateAddress`.";
    }

    @Override
    public List<String> fields() {
        return PlacedHost.fields("publicAddress", "privateAddress");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            boolean addressed = !placed.host().publicAddress().isEmpty();
            boolean unread =
                    findings.unread(placed.field("publicAddress")) || findings.unread(placed.field("privateAddress"));
            if (!addressed && !unread) {
                findings.problem(placed.path(), "the host has no address", "Set publicAddress, privateAddress or both");
            }
        }
    }
}
