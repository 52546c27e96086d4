package dev.kubeone.steps.index;

import dev.kubeone.manifests.gaps.Gap;
import dev.kubeone.manifests.gaps.Gaps;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Stream;

/** Reports unsupported manifest fields before the run starts, so that they are never silently ignored. */
public final class UnsupportedFields implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var endpoint = ", so the API endpoint would be the single control plane "
                + view.manifest().apiEndpoint().host();
        return Stream.concat(
                        asked(view, Gap.Effect.blocks).map(gap -> blocker(gap, "")),
                        asked(view, Gap.Effect.warns)
                                .filter(gap -> losesBalancer(view, gap))
                                .map(gap -> blocker(gap, endpoint)))
                .toList();
    }

    private Blocker blocker(Gap gap, String consequence) {
        return blocker(
                "", gap.path() + " is not supported by this version: " + gap.reason() + consequence, gap.instead());
    }

    /** The endpoint defaults to the first control plane. An existing cluster has to be able to run, to change it. */
    private static boolean losesBalancer(ClusterView view, Gap gap) {
        var manifest = view.manifest();
        return gap.path().matches("cloudProvider\\.\\w+\\.controlPlane")
                && view.toInitialise().isPresent()
                && manifest.controlPlane().hosts().stream()
                        .anyMatch(host -> host.isCalled(manifest.apiEndpoint().host()));
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return asked(view, Gap.Effect.warns)
                .filter(gap -> !losesBalancer(view, gap))
                .map(Gap::sentence)
                .toList();
    }

    private static Stream<Gap> asked(ClusterView view, Gap.Effect effect) {
        return Gaps.askedBy(view.manifest()).stream().filter(gap -> gap.effect() == effect);
    }
}
