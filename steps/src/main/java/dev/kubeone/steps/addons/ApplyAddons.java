package dev.kubeone.steps.addons;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.AddonScope;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Applies the user's addons, which may include the pod network. Addons that depend on Helm releases use a separate
 * step.
 */
@Does("apply the addons directory")
public final class ApplyAddons implements ClusterStep<AppliedObjects.Inputs> {
    /** The keys of the two addon groups in the applied record. */
    private static final String NAME = AddonScope.DIRECTORY.get(0);

    private static final String DEPENDENT = AddonScope.DIRECTORY.get(1);

    private final boolean afterReleases;

    private ApplyAddons(boolean afterReleases) {
        this.afterReleases = afterReleases;
    }

    /** The step for the addons without {@code dependsOn}. */
    public static ApplyAddons beforeReleases() {
        return new ApplyAddons(false);
    }

    /** The step for the addons with {@code dependsOn}. */
    public static ApplyAddons afterReleases() {
        return new ApplyAddons(true);
    }

    @Override
    public String title() {
        return afterReleases ? "apply addons that depend on Helm releases" : does().value();
    }

    @Override
    public boolean wanted(ClusterView view) {
        return !afterReleases || view.components().stream().anyMatch(group(view.manifest(), true));
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var name = afterReleases ? DEPENDENT : NAME;
        var own = view.components().stream()
                .filter(group(view.manifest(), afterReleases))
                .toList();
        var applied = view.facts().api().applied().containsKey(name);
        return own.isEmpty() && !applied
                ? Optional.empty()
                : AppliedObjects.needed(this, "the addons directory", name, own, view)
                        .map(need -> afterReleases ? need.after("after-releases") : need)
                        .flatMap(Need::planned);
    }

    /** The planned step selects the group, because both instances have the same activity type. */
    @Override
    public StepResult run(StepContext context, AppliedObjects.Inputs inputs) {
        if (inputs.manifests().isPresent()) {
            return AppliedObjects.applyText(context, inputs, NAME);
        }
        var dependent = context.input().step().subject().name().equals(DEPENDENT);
        var manifest = AppliedObjects.source(context).manifest();
        return AppliedObjects.apply(context, inputs, dependent ? DEPENDENT : NAME, group(manifest, dependent));
    }

    private static Predicate<ObjectSet> group(KubeOneCluster manifest, boolean dependent) {
        return set -> set.own() && dependsOnRelease(manifest, set.name()) == dependent;
    }

    public static boolean dependsOnRelease(KubeOneCluster manifest, String name) {
        return manifest.addons() != null
                && manifest.addons().addons().stream()
                        .anyMatch(addon ->
                                addon.name().equals(name) && !addon.dependsOn().isEmpty());
    }
}
