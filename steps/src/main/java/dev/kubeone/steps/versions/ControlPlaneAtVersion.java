package dev.kubeone.steps.versions;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** Checks that the control plane runs the manifest's version. Changing the version requires an upgrade. */
public final class ControlPlaneAtVersion implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.controlPlanes().stream()
                .filter(host -> host.facts().reachable() && host.member())
                .filter(host -> !atVersion(host, view.version()))
                .map(host -> blocker(
                        host.name(),
                        "the control plane runs Kubernetes "
                                + host.facts().components().version("kube-apiserver") + ", but the manifest specifies "
                                + view.version(),
                        SameVersion.fix(host.facts().components().version("kube-apiserver"), view.version())))
                .toList();
    }

    /** A manually edited static pod manifest is drift, not a version change. */
    private static boolean atVersion(HostView host, String version) {
        return host.facts().components().allAt(version)
                || host.facts().record().version().equals(version);
    }
}
