package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.versions.PendingUpgrade;

/**
 * The changes that a cluster needs, apart from drift repair.
 *
 * @param creates the cluster does not exist yet
 * @param upgrades some nodes run a different version than the manifest specifies
 * @param joins some hosts in the manifest are not nodes yet
 */
public record Needs(boolean creates, boolean upgrades, boolean joins) {
    public static Needs of(ClusterView view) {
        var creates = view.controlPlanes().stream().noneMatch(Needs::whole);
        return new Needs(
                creates,
                !creates && view.servingHosts().stream().anyMatch(host -> whole(host) && moves(view, host)),
                view.servingHosts().stream().anyMatch(host -> host.facts().reachable() && !host.member()));
    }

    /** Returns the dominant kind of run, which labels the plan of an {@code apply}. */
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

    /** If the host's files are recorded at this version, manual changes are drift and do not require an upgrade. */
    private static boolean moves(ClusterView view, HostView host) {
        var facts = host.facts();
        return PendingUpgrade.of(view, host).isPresent()
                || (!facts.record().version().equals(view.version()) && !runs(host, facts, view.version()));
    }

    private static boolean runs(HostView host, HostFacts facts, String version) {
        return host.controlPlane()
                ? facts.components().allAt(version)
                : facts.software().kubelet().equals(version);
    }
}
