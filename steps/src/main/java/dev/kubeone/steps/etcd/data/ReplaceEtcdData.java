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

/** Moves the prepared data into place and keeps the previous data. */
public final class ReplaceEtcdData implements Step<ReplaceEtcdData.Inputs>, ScriptStep {

    public record Inputs(String node, String work, String kept, long generation) {}

    @Override
    public String title() {
        return "replace the etcd data";
    }

    public Optional<PlannedStep> planned(HostView host, Replacement replacement) {
        return Need.of(this, host, "the current data is kept in " + replacement.kept())
                .inputs(new Inputs(host.nodeName(), replacement.work(), replacement.kept(), replacement.generation()))
                .timeoutSeconds(1800)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/data/stop.sh", "access/api-server-files.sh", "kubeadm/render.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
