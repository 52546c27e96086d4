package dev.kubeone.steps.bundle;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Set;

/** The phases for existing nodes. A host that joins gets its part of the bundle while it is prepared. */
public final class BundlePhases {
    /** Fixing these may start a container with another image. Until they are fixed, the previous image may be in use. */
    private static final Set<DriftKind> STARTING_CONTAINERS =
            Set.of(DriftKind.packages, DriftKind.containerd, DriftKind.files, DriftKind.addons);

    private BundlePhases() {}

    /**
     * Supplies all nodes in parallel before any is disrupted. A containerd that is down gets its images after its repair. A node that
     * leaves gets only images, because it runs the updated DaemonSets until then.
     */
    public static Phase pushBundle() {
        var packages = new PushPackages();
        var images = new PushImages();
        return Phase.of((view, outline) -> {
                    var stage = outline.stage("Push the bundle");
                    var staying = view.hosts();
                    var needsImages = STARTING_CONTAINERS.stream().anyMatch(view::fixes);
                    for (var host : BundleReader.hostsOf(view)) {
                        var getsPackages = view.fixes(DriftKind.repositories) && staying.contains(host);
                        var getsImages = needsImages && host.member() && runsContainerd(view, host);
                        stage.lane(host.name())
                                .add(packages.needed(view, host).filter(any -> getsPackages))
                                .add(images.needed(view, host).filter(any -> getsImages));
                    }
                })
                .sharingSteps()
                .onNodes();
    }

    /** Pushes only the images, for a run that otherwise leaves the hosts' software alone. */
    public static Phase pushImages() {
        var images = new PushImages();
        return Phase.of((view, outline) -> outline.stage("Push images from the bundle")
                        .eachHost(
                                view.servingHosts(),
                                host -> images.needed(view, host).filter(any -> runsContainerd(view, host))))
                .onNodes();
    }

    private static boolean leaves(ClusterView view, HostFacts host) {
        return view.removesHosts()
                && view.manifest().hosts().stream()
                        .noneMatch(listed -> listed.displayName().equals(host.host()));
    }

    private static boolean runsContainerd(ClusterView view, HostView host) {
        return BundleFacts.stock(view, host).filter(HostStock::runtime).isPresent();
    }

    /** Comes last, because a rollback needs the previous release. So does every node while another one is not upgraded. */
    public static Phase pruneBundle() {
        var prune = new PruneBundle();
        return Phase.of((view, outline) -> {
                    if (outline.reportsAny(STARTING_CONTAINERS)) {
                        return;
                    }
                    var observed = outline.observed();
                    outline.stage("Remove what earlier bundles and releases left")
                            .eachHost(observed.hosts(), host -> prune.planned(observed, host));
                })
                .when(view -> view.fixes(DriftKind.packages)
                        && (view.facts().api().reachable()
                                || view.toInitialise().isPresent())
                        && view.facts().hosts().stream()
                                .filter(host -> host.cluster().kubeletConf() && !leaves(view, host))
                                .allMatch(host -> host.software().kubelet().equals(view.version())));
    }
}
