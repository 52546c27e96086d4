package dev.kubeone.steps.os;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;

/** Installs the distribution's packages for programs that later steps need, such as tar on a minimal image. */
@Does("install required tools")
public final class InstallPrograms implements HostScript<InstallPrograms.Inputs> {
    public record Inputs(String family, List<String> packages) implements OfFamily {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var packages = HostPrograms.toInstall(host);
        return packages.isEmpty()
                ? Optional.empty()
                : Need.of(
                                this,
                                host,
                                List.of(Difference.because("not installed: " + String.join(", ", packages.keySet()))))
                        .inputs(new Inputs(
                                host.family().name(),
                                packages.values().stream().distinct().toList()))
                        .planned();
    }
}
