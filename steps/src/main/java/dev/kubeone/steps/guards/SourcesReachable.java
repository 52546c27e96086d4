package dev.kubeone.steps.guards;

import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import java.util.Optional;

/** The host reaches the places that packages and images come from. */
public final class SourcesReachable extends HostGuard {
    @Override
    public String name() {
        return "SourcesReachable";
    }

    @Override
    Optional<Finding> look(ClusterView view, HostView host) {
        var missing = host.facts().unreachableSources();
        return missing.isEmpty()
                ? Optional.empty()
                : Finding.of(
                        "the host cannot reach " + String.join(", ", missing),
                        missing.stream().anyMatch(source -> source.contains("certificate"))
                                ? "check the host's clock and its package ca-certificates; where a proxy or a mirror has an authority of its own, name that in certificateAuthority.file"
                                : "check versions.kubernetes, DNS and firewall; name a proxy in the manifest (proxy), or mirrors in packageSources and containerRuntime");
    }
}
