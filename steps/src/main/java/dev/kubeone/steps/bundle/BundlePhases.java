package dev.kubeone.steps.bundle;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** The phases for existing nodes. A host that joins gets its part of the bundle while it is prepared. */
public final class BundlePhases {
    private BundlePhases() {}

    /** Supplies all nodes in parallel before any is disrupted. A containerd that is down gets its images after its repair. */
    public static Phase pushBundle() {
        var packages = new PushPackages();
        var images = new PushImages();
        return Phase.of("push the bundle", List.of(), (view, outline) -> {
                    var stage = outline.stage("Push the bundle");
                    for (var host : view.hosts()) {
                        var runs = runsContainerd(view, host);
                        stage.lane(host.name())
                                .add(packages.needed(view, host).filter(any -> view.fixes(DriftKind.repositories)))
                                .add(images.needed(view, host).filter(any -> runs && view.fixes(DriftKind.packages)));
                    }
                })
                .sharing(List.of(packages, images))
                .onNodes();
    }

    /** Pushes only the images, for a run that otherwise leaves the hosts' software alone. */
    public static Phase pushImages() {
        var images = new PushImages();
        return Phase.of(
                        "push the images",
                        List.of(images),
                        (view, outline) -> outline.stage("Push images from the bundle")
                                .eachHost(
                                        view.hosts(),
                                        host -> images.needed(view, host).filter(any -> runsContainerd(view, host))))
                .onNodes();
    }

    private static boolean runsContainerd(ClusterView view, HostView host) {
        return BundleFacts.stock(view, host).filter(HostStock::runtime).isPresent();
    }

    /** Comes last, because a rollback needs the previous release. So does every node while another one is not upgraded. */
    public static Phase pruneBundle() {
        var prune = new PruneBundle();
        return Phase.of("prune the bundle", List.of(prune), (view, outline) -> {
                    var observed = outline.observed();
                    outline.stage("Remove what earlier bundles and releases left")
                            .eachHost(observed.hosts(), host -> prune.planned(observed, host));
                })
                .when(view -> view.fixes(DriftKind.packages)
                        && view.facts().hosts().stream()
                                .filter(host -> host.cluster().kubeletConf())
                                .allMatch(host -> host.software().kubelet().equals(view.version())));
    }
}
