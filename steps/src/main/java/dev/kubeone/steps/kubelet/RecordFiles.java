package dev.kubeone.steps.kubelet;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import java.util.Optional;

/**
 * Records the files created by kubeadm and packages while they are known to be correct, so that later drift can be
 * detected and reverted. A step that changes them intentionally removes the record first.
 */
@Does("record Kubernetes files")
@Uses({"kubelet/record.sh", "kubelet/modes.sh"})
public final class RecordFiles implements HostScript<RecordFiles.Inputs> {
    public record Inputs(String kubernetesVersion) {}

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
}
