package dev.kubeone.steps.plan;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Maps hosts to subjects with their manifest role, so that steps on hosts with the same role can be compared. */
public final class Subjects {
    private final Map<String, Subject> byHost = new HashMap<>();

    public Subjects(KubeOneCluster manifest) {
        names(manifest.staticWorkers().hosts()).forEach(name -> byHost.put(name, Subject.worker(name)));
        names(manifest.controlPlane().hosts()).forEach(name -> byHost.put(name, Subject.controlPlane(name)));
    }

    private static List<String> names(List<HostConfig> hosts) {
        return hosts.stream().map(HostConfig::displayName).toList();
    }

    /** Returns the host's subject. A host that is not in the manifest has no role. */
    public Subject of(String host) {
        return byHost.getOrDefault(host, Subject.ofHost(host));
    }
}
