package dev.kubeone.steps.upkeep;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Installs or updates the upkeep timer on a control plane. It interrupts nothing. */
@Does("configure the upkeep timer")
@Uses("upkeep/timer.sh")
public final class ConfigureUpkeep implements HostScript<ConfigureUpkeep.Inputs> {
    public record Inputs() {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = host.controlPlane() ? differences(host) : List.<Difference>of();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences).inputs(new Inputs()).planned();
    }

    private static List<Difference> differences(HostView host) {
        if (!host.facts().files().containsKey(UpkeepFiles.TIMER)) {
            return List.of(Difference.because("control-plane-upkeep is not installed"));
        }
        return Stream.concat(
                        UpkeepFiles.ALL.byPath().entrySet().stream()
                                .flatMap(file -> ManagedFiles.differing(host, file.getKey(), file.getValue()).stream()),
                        Stream.of(Difference.because("control-plane-upkeep.timer is not active, or not enabled"))
                                .filter(any -> UpkeepCheck.UPKEEP.of(host).stopped()))
                .toList();
    }

    @Override
    public Class<? extends Record> environment() {
        return UpkeepFiles.class;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), UpkeepFiles.ALL);
    }
}
