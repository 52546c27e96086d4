package dev.kubeone.steps.updates;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.runtime.ContainerdVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The package updates that are available on hosts, by display name.
 *
 * @param omitted the versions of containerd that are newer than the one that a host will have, the newest last
 * @param keptBack the other packages whose updates the package manager does not install
 * @param unknown why those of a host could not be listed
 */
public record HostUpdates(
        Map<String, List<Update>> available,
        Map<String, List<String>> omitted,
        Map<String, List<KeptBack>> keptBack,
        Map<String, Problem> unknown) {
    public static final HostUpdates NONE = new HostUpdates(Map.of(), Map.of(), Map.of(), Map.of());

    public HostUpdates {
        available = Map.copyOf(available);
        omitted = Map.copyOf(omitted);
        keptBack = Map.copyOf(keptBack);
        unknown = Map.copyOf(unknown);
    }

    public record KeptBack(String name, boolean security) {}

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

    /** Describes the updates that a host does not get. */
    public Stream<String> omissions(ClusterView view, HostView host) {
        var names = keptBack.getOrDefault(host.name(), List.of()).stream()
                .map(update -> update.name() + (update.security() ? " (security fix)" : ""))
                .reduce((one, other) -> one + ", " + other)
                .map(all -> "apt keeps back the updates of " + all
                        + ", because they are held or phased, lack a dependency or need a removal;"
                        + " apt-get -s dist-upgrade on the host shows what they need");
        return Stream.concat(omittedContainerd(view, host).stream(), names.stream());
    }

    /** Names the newest omitted containerd, except of a line that is newer than both the host's and the catalog's. */
    private Optional<String> omittedContainerd(ClusterView view, HostView host) {
        var installed = host.facts().software().containerd();
        return omitted.getOrDefault(host.name(), List.of()).stream()
                .map(version -> version.replaceFirst("-.*", ""))
                .filter(version -> !ContainerdVersion.hasNewerLine(version, installed)
                        || !ContainerdVersion.hasNewerLine(version, ContainerdVersion.ofNewClusters()))
                .reduce((older, newer) -> newer)
                .map(version -> "containerd " + version + " is available but is not installed, because "
                        + whyOmitted(view, host, version));
    }

    private static String whyOmitted(ClusterView view, HostView host, String version) {
        var wanted = ContainerdVersion.wanted(view, host);
        if (!ContainerdVersion.satisfies(host.facts().software().containerd(), wanted)) {
            return "a patch does not change to the manifest's " + wanted + "; an upgrade or apply does";
        }
        return ContainerdVersion.lineToPatch(view, host).isEmpty()
                ? "packageSources.containerd.version pins " + wanted + "; change it and run apply"
                : "a patch keeps the release line; set packageSources.containerd.version to \""
                        + ContainerdVersion.line(version).orElse(version) + "\" and run apply";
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
