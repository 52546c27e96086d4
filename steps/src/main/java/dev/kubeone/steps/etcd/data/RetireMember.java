package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Stops a control plane that is not part of the new etcd cluster, so that it can only return by joining. */
public final class RetireMember implements Step<RetireMember.Inputs>, ScriptStep {

    public record Inputs(String node, String kept) {}

    @Override
    public String title() {
        return "stop the former etcd member permanently";
    }

    public Optional<PlannedStep> planned(HostView host, Replacement replacement) {
        return Need.of(
                        this,
                        host,
                        "its data is kept in " + replacement.kept() + "; the next apply joins the host again")
                .inputs(new Inputs(host.nodeName(), replacement.kept()))
                .timeoutSeconds(1800)
                .skippable()
                .mayInterrupt()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/data/stop.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
