package dev.kubeone.steps.updates;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The package updates that are available on hosts, by display name.
 *
 * @param unknown why those of a host could not be listed
 */
public record HostUpdates(Map<String, List<Update>> available, Map<String, Problem> unknown) {
    public static final HostUpdates NONE = new HostUpdates(Map.of(), Map.of());

    public HostUpdates {
        available = Map.copyOf(available);
        unknown = Map.copyOf(unknown);
    }

    /** @param installed the current version, "-" for a new package, or "unfinished" */
    public record Update(String name, String installed, String version) {
        Difference difference() {
            return Difference.of(name, installed.equals("-") ? Difference.ABSENT : installed, version);
        }
    }

    public static HostUpdates of(ClusterView view) {
        return view.inspected(HostUpdates.class).orElse(NONE);
    }

    public List<Update> on(HostView host) {
        return available.getOrDefault(host.name(), List.of());
    }

    /** Returns a host's updates as NAME=VERSION, the form that the scripts read. */
    List<String> pinned(HostView host) {
        return on(host).stream()
                .map(update -> update.name() + "=" + update.version())
                .toList();
    }

    /** A host whose updates are unknown is not up to date. */
    public static Guard known() {
        return HostGuard.of(
                "UpdatesKnown",
                (view, host) -> Optional.ofNullable(of(view).unknown().get(host.name())));
    }
}
