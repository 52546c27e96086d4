package dev.kubeone.steps.nodes;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Limit;
import java.util.ArrayList;
import java.util.List;

/** Groups the manifest's workers by their batch limits. */
public final class WorkerGroups {
    private WorkerGroups() {}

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
