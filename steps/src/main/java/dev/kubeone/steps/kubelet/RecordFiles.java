package dev.kubeone.steps.kubelet;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/**
 * Keeps the files that kubeadm and packages made on record, at the moment when they are known to be right: what drifts
 * later is found and can be put back. Whatever changes them on purpose takes the record away first.
 */
public final class RecordFiles implements HostStep<RecordFiles.Inputs>, ScriptStep {
    public record Inputs(String kubernetesVersion) {}

    @Override
    public String title() {
        return "keep Kubernetes' files on record";
    }

    /** On a host that becomes a node or is moved to another version: its files are right then. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return host.member() && NodeVersion.upgraded(view, host) ? Optional.empty() : missing(view, host);
    }

    /** Wherever the files are not on record. */
    public Optional<PlannedStep> missing(ClusterView view, HostView host) {
        var recorded = host.facts().record().version();
        if (host.member() && recorded.equals(view.version())) {
            return Optional.empty();
        }
        var found = recorded.isEmpty() || !host.member()
                ? Difference.because("nothing is on record yet")
                : Difference.of("what is on record", "of " + recorded, "of " + view.version());
        return Need.of(this, host, found)
                .inputs(new Inputs(view.version()))
                .policy(120, 4, true)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("kubelet/record.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
