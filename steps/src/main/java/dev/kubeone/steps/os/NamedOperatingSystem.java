package dev.kubeone.steps.os;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** What a host really runs decides; a manifest that says otherwise may mean another host. */
public final class NamedOperatingSystem implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .filter(NamedOperatingSystem::another)
                .map(host ->
                        host.name() + ": the manifest says " + host.config().operatingSystem() + ", the host runs "
                                + host.facts().os().id() + ", which decides")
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
