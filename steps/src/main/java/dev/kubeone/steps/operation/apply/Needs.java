package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;

/**
 * What a cluster needs to be as its manifest says, besides what has drifted.
 *
 * @param creates there is no cluster yet
 * @param upgrades nodes run another version than the manifest wants
 * @param joins hosts of the manifest are no nodes yet
 */
public record Needs(boolean creates, boolean upgrades, boolean joins) {
    public static Needs of(ClusterView view) {
        var creates = view.controlPlanes().stream().noneMatch(Needs::whole);
        return new Needs(
                creates,
                !creates && view.hosts().stream().anyMatch(host -> whole(host) && moves(host, view.version())),
                view.hosts().stream().anyMatch(host -> host.facts().reachable() && !host.member()));
    }

    /** The kind of run that does the most of it: what an {@code apply} is called in plans. */
    public RunKind kind() {
        if (creates) {
            return RunKind.INSTALL;
        }
        if (upgrades) {
            return RunKind.UPGRADE;
        }
        return joins ? RunKind.INSTALL : RunKind.RECONCILE;
    }

    private static boolean whole(HostView host) {
        return host.facts().reachable() && host.member();
    }

    /** What somebody edited or moved on a host whose files are on record at the version is drift, not another version. */
    private static boolean moves(HostView host, String version) {
        var facts = host.facts();
        return !facts.components().unfinished().isEmpty()
                || (!facts.record().version().equals(version) && !runs(host, facts, version));
    }

    private static boolean runs(HostView host, HostFacts facts, String version) {
        return host.controlPlane()
                ? facts.components().allAt(version)
                : facts.software().kubelet().equals(version);
    }
}
