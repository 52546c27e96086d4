package dev.kubeone.steps.dns;

import dev.kubeone.model.components.DnsCache;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Keeps a DNS cache that the manifest has turned off for as long as pods would have no name server without it. */
public final class DnsCacheInUse implements Guard {
    private static final int NAMED = 20;

    /** Whether the component must not be removed yet. */
    public static boolean keeps(ClusterView view, String component) {
        return component.equals(DnsCache.COMPONENT) && !pods(view).isEmpty();
    }

    private static List<String> pods(ClusterView view) {
        return view.facts().hosts().stream()
                .flatMap(host -> DnsCheck.DNS.of(host).cacheUsers().stream())
                .sorted()
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var pods = pods(view);
        if (pods.isEmpty() || !view.facts().api().components().contains(DnsCache.COMPONENT)) {
            return List.of();
        }
        return List.of("the DNS cache is turned off, but stays while it is the name server of "
                + String.join(", ", pods.subList(0, Math.min(NAMED, pods.size())))
                + (pods.size() > NAMED ? " and " + (pods.size() - NAMED) + " more pods" : "")
                + " → when the kubelets are configured, recreate these pods, then run kubeone-client apply again");
    }
}
