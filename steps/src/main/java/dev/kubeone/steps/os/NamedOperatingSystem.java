package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/**
 * Warns if the manifest specifies a different operating system than the detected one, which may indicate the wrong
 * host.
 */
public final class NamedOperatingSystem implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.servingHosts().stream()
                .filter(NamedOperatingSystem::another)
                .map(host -> host.name() + ": the manifest specifies "
                        + host.config().operatingSystem() + ", but the host runs "
                        + host.facts().os().id() + ", which takes precedence")
                .toList();
    }

    private static boolean another(HostView host) {
        var named = host.config().operatingSystem();
        var found = host.facts().os().id();
        return !named.isEmpty()
                && !found.isEmpty()
                && !(host.supported() && host.family().calls(named, found));
    }
}
