package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** Checks that existing nodes run the manifest's version. An install never changes the version. */
public final class SameVersion implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.facts().reachable() && host.member())
                .filter(host -> !version(host).equals(view.version())
                        // A manually replaced kubelet on a node of this version is drift, which the run fixes.
                        && !host.facts().record().version().equals(view.version()))
                .map(host -> blocker(host, view.version()))
                .toList();
    }

    private Blocker blocker(HostView host, String wanted) {
        var version = version(host);
        return version.isEmpty()
                ? blocker(
                        host.name(),
                        "the host belongs to a cluster but its kubelet is missing, so its version is unknown",
                        "install the kubelet at the version of the cluster, or reset the host: kubeadm reset")
                : blocker(
                        host.name(),
                        "the node runs Kubernetes " + version + ", but the manifest specifies " + wanted,
                        fix(version, wanted));
    }

    /** Returns the version from the host, falling back to its Node; "" if unknown. */
    private static String version(HostView host) {
        var installed = host.facts().software().kubelet();
        return installed.isEmpty() && host.node() != null ? host.node().kubeletVersion() : installed;
    }

    static String fix(String runs, String wanted) {
        var newer = KubernetesVersion.parse(runs)
                .flatMap(is -> KubernetesVersion.parse(wanted).filter(should -> is.compareTo(should) > 0));
        return newer.isPresent()
                ? "set versions.kubernetes to " + runs + "; Kubernetes cannot be downgraded"
                : "run kubeone-client start-upgrade, or set versions.kubernetes to the running version";
    }
}
