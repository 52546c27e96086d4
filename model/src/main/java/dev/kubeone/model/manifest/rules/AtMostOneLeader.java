package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The cluster is initialized on a single host, which must be a control plane. */
final class AtMostOneLeader implements Rule {
    @Override
    public String sentence() {
        return "`isLeader` can be set on at most one control plane, and not on workers.";
    }

    @Override
    public List<String> fields() {
        return PlacedHost.fields("isLeader");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        List<PlacedHost> leaders = PlacedHost.of(cluster).stream()
                .filter(placed -> placed.host().isLeader())
                .toList();
        List<PlacedHost> controlPlanes = leaders.stream()
                .filter(placed -> placed.path().startsWith("controlPlane"))
                .toList();
        for (PlacedHost leader : leaders) {
            if (!controlPlanes.contains(leader)) {
                findings.problem(leader.field("isLeader"), "a worker cannot be the leader", "Remove the field");
            } else if (!leader.equals(controlPlanes.get(0))) {
                findings.problem(
                        leader.field("isLeader"),
                        controlPlanes.get(0).path() + " is already the leader",
                        "Set isLeader on only one control plane");
            }
        }
    }
}
