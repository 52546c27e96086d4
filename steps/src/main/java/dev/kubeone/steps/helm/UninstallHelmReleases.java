package dev.kubeone.steps.helm;

import dev.kubeone.hosts.Redactor;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.PlannedPruning;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.kubernetes.Releases.Caller;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Uninstalls Helm releases that were removed from the manifest. Unmanaged releases are never changed. */
@Does("uninstall Helm releases that were removed from the manifest")
public final class UninstallHelmReleases implements ClusterStep<UninstallHelmReleases.Inputs> {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * The step's inputs.
     *
     * @param releases each as {@code namespace/name}
     * @param deleteData objects that the plan deletes with their user data
     */
    public record Inputs(List<String> releases, Optional<List<String>> deleteData) {}

    /** Returns the managed releases that are no longer in the manifest, as {@code namespace/name}. */
    public static List<String> removed(KubeOneCluster manifest, ApiFacts facts) {
        var wanted = manifest.helmReleases().stream()
                .map(release -> release.namespace() + "/" + release.releaseName())
                .collect(Collectors.toSet());
        return facts.releases().keySet().stream()
                .filter(key -> !wanted.contains(key))
                .toList();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var removed = removed(view.manifest(), view.facts().api());
        if (removed.isEmpty()) {
            return Optional.empty();
        }
        var pruning = PlannedPruning.of(view, leftover -> removed.contains(leftover.owner()));
        var differences = Stream.concat(
                        removed.stream().map(key -> Difference.unwanted("Helm release " + key)),
                        pruning.differences().stream())
                .toList();
        return Need.of(this, differences)
                .inputs(new Inputs(removed, pruning.deleteData()))
                .timeoutSeconds(removed.size() * HelmWait.longestSeconds(TIMEOUT))
                .attempts(3)
                .skippable()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var caller = new Caller(context.input().runId(), context.input().step().id(), Redactor.ofPatterns());
        var deleteData = PlannedPruning.set(inputs.deleteData());
        try (var api = context.api()) {
            var pruned = Pruned.NOTHING;
            for (var release : inputs.releases()) {
                var namespace = release.substring(0, release.indexOf('/'));
                var name = release.substring(release.indexOf('/') + 1);
                var result = new HelmWait(context.progress(), namespace, name, TIMEOUT)
                        .run(api.releases(), releases -> releases.uninstall(namespace, name, deleteData, caller));
                pruned = pruned.plus(result.pruned());
            }
            return new StepResult(
                    true, Count.of(inputs.releases().size(), "release") + " uninstalled" + pruned.keptSuffix(), 0);
        }
    }
}
