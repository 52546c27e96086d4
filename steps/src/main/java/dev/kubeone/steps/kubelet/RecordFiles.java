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
 * Records the files created by kubeadm and packages while they are known to be correct, so that later drift can be
 * detected and reverted. A step that changes them intentionally removes the record first.
 */
public final class RecordFiles implements HostStep<RecordFiles.Inputs>, ScriptStep {
    public record Inputs(String kubernetesVersion) {}

    @Override
    public String title() {
        return "record Kubernetes files";
    }

    /** Needed on a host that joins or is upgraded, because its files are known to be correct at that point. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return host.member() && NodeVersion.upgraded(view, host) ? Optional.empty() : missing(view, host);
    }

    /** Plans the step on any host whose files are not recorded. */
    public Optional<PlannedStep> missing(ClusterView view, HostView host) {
        var recorded = host.facts().record().version();
        if (host.member() && recorded.equals(view.version())) {
            return Optional.empty();
        }
        var found = recorded.isEmpty() || !host.member()
                ? Difference.because("no files are recorded yet")
                : Difference.of("version of the recorded files", recorded, view.version());
        return Need.of(this, host, found)
                .inputs(new Inputs(view.version()))
                .timeoutSeconds(120)
                .skippable()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("kubelet/record.sh", "kubelet/modes.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
