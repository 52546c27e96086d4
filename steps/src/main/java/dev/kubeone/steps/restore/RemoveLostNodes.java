package dev.kubeone.steps.restore;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Deletes the Nodes of lost hosts from the restored data, before the first new control plane starts. */
public final class RemoveLostNodes implements HostStep<RemoveLostNodes.Inputs>, ScriptStep {

    public record Inputs(String work, String name, List<String> surviving) {}

    @Override
    public String title() {
        return "delete the Nodes of lost hosts";
    }

    /** No difference requires this step. Operations plan it with {@link #planned}. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Optional.empty();
    }

    public Optional<PlannedStep> planned(ClusterView view, HostView host, Replacement replacement) {
        return Need.of(this, host, "only Nodes of machines and of the manifest's surviving hosts are kept")
                .inputs(new Inputs(
                        replacement.work(),
                        host.nodeName(),
                        view.hosts().stream()
                                .filter(HostView::member)
                                .map(HostView::nodeName)
                                .toList()))
                .policy(900, 3, false)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/data/scratch.sh", "etcd/data/alarms.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
