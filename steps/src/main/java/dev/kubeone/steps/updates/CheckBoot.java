package dev.kubeone.steps.updates;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Checks that a rebooted host has a new boot ID, runs its new kernel, and has the mounts that it had before. */
@Does(value = "check the boot", gate = true, readOnly = true)
@Uses("updates/boot.sh")
public final class CheckBoot implements ScriptStep<CheckBoot.Inputs> {

    public record Inputs(String request) {}

    public Optional<PlannedStep> planned(HostView host, String request) {
        return Need.of(this, host, "boot ID, kernel and mounts")
                .inputs(new Inputs(request))
                .skippable()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return new StepResult(
                false,
                "kernel and mounts are as expected",
                context.runJob(script(""), inputs).hostMs());
    }
}
