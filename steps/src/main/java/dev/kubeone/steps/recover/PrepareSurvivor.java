package dev.kubeone.steps.recover;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Removes all other members in a copy of the survivor's data. The static pod never has {@code --force-new-cluster}, which would remove them again at every restart. */
public final class PrepareSurvivor implements Step<PrepareSurvivor.Inputs>, ScriptStep {

    public record Inputs(String name, String work) {}

    @Override
    public String title() {
        return "remove the other members in a copy of the data";
    }

    public Optional<PlannedStep> planned(HostView host, MemberData member, Replacement replacement) {
        return Need.of(this, host, "etcd has lost quorum")
                .inputs(new Inputs(member.name(), replacement.work()))
                .timeoutSeconds(1800)
                .attempts(3)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/data/scratch.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
