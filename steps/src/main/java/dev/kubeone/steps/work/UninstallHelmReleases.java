package dev.kubeone.steps.work;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Helm releases that came from a manifest and left it. Releases of others are never touched. */
public final class UninstallHelmReleases implements ClusterStep<UninstallHelmReleases.Inputs> {

    /** What it must know: namespace and name of each. */
    public record Inputs(List<String> releases) {}

    @Override
    public String name() {
        return "UninstallHelmReleases";
    }

    @Override
    public Class<Inputs> inputType() {
        return Inputs.class;
    }

    @Override
    public String title() {
        return "uninstall Helm releases that left the manifest";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var wanted = view.manifest().helmReleases().stream()
                .map(release -> release.namespace() + "/" + release.releaseName())
                .collect(Collectors.toSet());
        var left = view.facts().api().releases().keySet().stream()
                .filter(key -> !wanted.contains(key))
                .toList();
        return left.isEmpty()
                ? Optional.empty()
                : Need.of(
                                this,
                                left.stream()
                                        .map(key -> Difference.unwanted("Helm release " + key))
                                        .toList())
                        .inputs(new Inputs(left))
                        .policy(300, 3, true)
                        .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            for (var release : inputs.releases()) {
                var slash = release.indexOf('/');
                api.releases().uninstall(release.substring(0, slash), release.substring(slash + 1));
            }
            return new StepResult(true, Count.of(inputs.releases().size(), "release") + " uninstalled", 0);
        }
    }
}
