package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Compares the manifest's version with the cluster's. */
public final class VersionGuards {
    private VersionGuards() {}

    /** Checks that existing nodes run the manifest's version. An install never changes the version. */
    public static final class SameVersion implements Guard {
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

    /** Checks that no component is newer than the target version, because Kubernetes cannot be downgraded. */
    public static final class NoDowngrade implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            var target = KubernetesVersion.parse(view.version()).orElseThrow();
            return RunningComponent.of(view).stream()
                    .filter(component -> component.version().compareTo(target) > 0)
                    .map(component -> blocker(
                            component.where(),
                            component.name() + " is already at " + component.version() + ", but the manifest specifies "
                                    + target,
                            "Kubernetes cannot be downgraded; set versions.kubernetes to " + component.version()
                                    + " or newer"))
                    .toList();
        }
    }

    /** Blocks a run that needs a release that can be installed, if the cluster or its manifest has an older one. */
    public static final class UpgradeFirst implements Guard {
        private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();

        /** Whether the manifest names a release that can only be upgraded. */
        public static boolean inManifest(ClusterView view) {
            return RELEASES.isUpgradeOnly(view.version());
        }

        @Override
        public List<Blocker> blockers(ClusterView view) {
            var needs = "this run needs Kubernetes " + RELEASES.minors().get(0) + " or later, but ";
            var running = RunningComponent.apiServers(view).stream()
                    .map(server -> server.version().toString())
                    .filter(RELEASES::isUpgradeOnly)
                    .findFirst();
            var upgrade = "run kubeone-client start-upgrade -m FILE";
            if (inManifest(view)) {
                return List.of(blocker(
                        "",
                        needs + "the manifest specifies " + view.version(),
                        "set versions.kubernetes to a supported version, such as " + RELEASES.defaultVersion()
                                + (running.isPresent() ? ", then " + upgrade : "")));
            }
            return running
                    .map(version -> blocker("", needs + "the cluster runs " + version, "first " + upgrade))
                    .stream()
                    .toList();
        }
    }

    /** Blocks a run that is not an upgrade while an upgrade is unfinished. */
    public static final class UpgradeFinished extends HostGuard {
        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var version = host.facts().components().unfinished();
            return version.isEmpty()
                    ? Optional.empty()
                    : Problem.of("its upgrade to " + version + " has not finished", "run kubeone-client apply first");
        }
    }

    /** Checks that the control plane runs the manifest's version. Changing the version requires an upgrade. */
    public static final class ControlPlaneAtVersion implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return view.controlPlanes().stream()
                    .filter(host -> host.facts().reachable() && host.member())
                    .filter(host -> !atVersion(host, view.version()))
                    .map(host -> blocker(
                            host.name(),
                            "the control plane runs Kubernetes "
                                    + host.facts().components().version("kube-apiserver")
                                    + ", but the manifest specifies "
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
}
