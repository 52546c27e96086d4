package dev.kubeone.steps.updates;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Checks that a rebooted host has a new boot ID, runs its new kernel, and has the mounts that it had before. */
public final class CheckBoot implements Step<CheckBoot.Inputs>, ScriptStep {

    public record Inputs(String request) {}

    @Override
    public StepKind kind() {
        return StepKind.GATE;
    }

    @Override
    public String title() {
        return "check the boot";
    }

    public Optional<PlannedStep> planned(HostView host, String request) {
        return Need.of(this, host, "boot ID, kernel and mounts")
                .inputs(new Inputs(request))
                .skippable()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("updates/boot.sh");
    }

    @Override
    public boolean readOnly() {
        return true;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return new StepResult(
                false,
                "kernel and mounts are as expected",
                context.runJob(script(""), inputs).hostMs());
    }
}
