package dev.kubeone.steps.plan;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What hosts are by their manifest, so that steps on them can be compared with their like. Pure. */
public final class Subjects {
    private final Map<String, Subject> byHost = new HashMap<>();

    public Subjects(KubeOneCluster manifest) {
        names(manifest.staticWorkers().hosts()).forEach(name -> byHost.put(name, Subject.worker(name)));
        names(manifest.controlPlane().hosts()).forEach(name -> byHost.put(name, Subject.controlPlane(name)));
    }

    private static List<String> names(List<HostConfig> hosts) {
        return hosts.stream().map(HostConfig::displayName).toList();
    }

    /** The host in its role; a host that the manifest does not name has none. */
    public Subject of(String host) {
        return byHost.getOrDefault(host, Subject.ofHost(host));
    }
}
