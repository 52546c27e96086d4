package dev.kubeone.steps.bundle;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The bundle's images in each host's containerd. */
public final class BundledImages extends Feature {
    public BundledImages() {
        super("bundled-images", DriftKind.packages, "the images of the bundle, pinned on each host");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new PushImages()));
    }
}
