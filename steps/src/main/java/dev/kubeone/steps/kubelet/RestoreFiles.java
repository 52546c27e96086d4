package dev.kubeone.steps.kubelet;

import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.storage.MemberScripts;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeReadiness;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Restores modified Kubernetes files and restarts the components that use them. */
@Does("restore Kubernetes files")
public final class RestoreFiles implements HostScript<RestoreFiles.Inputs> {
    public record Inputs(String kubernetesVersion, String node) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var record = host.facts().record();
        if (!record.version().equals(view.version()) || record.drifts().isEmpty()) {
            return Optional.empty();
        }
        var modesOnly = record.drifts().stream().allMatch(drift -> drift.kind() == FileDrift.Kind.mode);
        return Need.of(
                        this,
                        host,
                        record.drifts().stream().map(FileDrift::difference).toList())
                .inputs(new Inputs(view.version(), host.nodeName()))
                .attempts(3)
                .skippable()
                .mayInterrupt(!modesOnly)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return MemberScripts.replacing(Script.of(getClass()));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var result = context.runJob(script(""), inputs);
        NodeReadiness.await(context, inputs.node());
        return result;
    }
}
