package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** A NodePort Service must not be allocated a port that a cluster component listens on. */
final class NodePortRangeConflict implements Rule {
    private static final String PATH = "clusterNetwork.nodePortRange";
    /**
     * The ports of etcd, the API server (6443 on every host), the kubelet, kube-proxy, the controller manager and the
     * scheduler.
     */
    static final List<Integer> TAKEN = List.of(2379, 2380, 6443, 10249, 10250, 10256, 10257, 10259);

    @Override
    public String sentence() {
        return "`clusterNetwork.nodePortRange` must not include ports that Kubernetes components use.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.nodePortRange");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        String range = cluster.clusterNetwork().nodePortRange();
        int dash = range.indexOf('-');
        if (findings.unread(PATH) || dash < 0) {
            return;
        }
        int first = Integer.parseInt(range.substring(0, dash));
        int last = Integer.parseInt(range.substring(dash + 1));
        TAKEN.stream()
                .filter(port -> port >= first && port <= last)
                .findFirst()
                .ifPresent(port -> findings.problem(
                        PATH,
                        range + " includes port " + port + ", which a Kubernetes component uses",
                        "The default is 30000-32767"));
    }
}
