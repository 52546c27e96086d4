package dev.kubeone.steps.nodes;

import dev.kubeone.model.fields.Limit;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.steps.plan.HostView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Groups the manifest's workers by their batch limits. */
public final class WorkerGroups {
    private WorkerGroups() {}

    /** Workers that are not in the manifest are grouped by the labels of their nodes. */
    public static BatchPolicy ofLeaving(KubeOneCluster manifest, List<HostView> workers) {
        var hosts = workers.stream()
                .map(host -> host.config().toBuilder()
                        .labels(host.node() == null ? Map.of() : host.node().labels())
                        .build())
                .toList();
        return batchPolicy(manifest.withHosts(manifest.controlPlane(), new StaticWorkers(hosts)));
    }

    public static BatchPolicy batchPolicy(KubeOneCluster manifest) {
        var policy = manifest.upgrade();
        var rest = new ArrayList<>(manifest.staticWorkers().hosts());
        var groups = new ArrayList<BatchPolicy.Group>();
        for (var group : policy.groups()) {
            var members = rest.stream().filter(group::matches).toList();
            rest.removeAll(members);
            add(groups, name(group), group.maxUnavailable(), members);
        }
        add(groups, "", policy.maxUnavailable(), rest);
        var workers = manifest.staticWorkers().hosts().size();
        return new BatchPolicy(
                groups, policy.growing(), Limit.parse(policy.failureBudget()).of(workers));
    }

    private static void add(List<BatchPolicy.Group> groups, String name, String limit, List<HostConfig> members) {
        if (!members.isEmpty()) {
            var hosts = members.stream().map(HostConfig::displayName).toList();
            groups.add(new BatchPolicy.Group(name, limit, hosts));
        }
    }

    private static String name(UpgradePolicy.Group group) {
        var labels = group.matchLabels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList();
        return String.join(",", labels);
    }
}
