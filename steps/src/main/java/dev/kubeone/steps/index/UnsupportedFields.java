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
        return asked(view, Gap.Effect.blocks)
                .map(gap ->
                        blocker("", gap.path() + " is not supported by this version: " + gap.reason(), gap.instead()))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return asked(view, Gap.Effect.warns).map(Gap::sentence).toList();
    }

    private static Stream<Gap> asked(ClusterView view, Gap.Effect effect) {
        return Gaps.askedBy(view.manifest()).stream().filter(gap -> gap.effect() == effect);
    }
}
