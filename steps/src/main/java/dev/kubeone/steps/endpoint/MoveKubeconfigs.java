package dev.kubeone.steps.endpoint;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Points a node's kubeconfigs at the new API endpoint. The old one is not used, so it may be down. */
public final class MoveKubeconfigs implements Step<MoveKubeconfigs.Inputs>, ScriptStep {

    public record Inputs(String node, String server, String localServer) {}

    @Override
    public String title() {
        return "move the kubeconfigs to the new API endpoint";
    }

    public Optional<PlannedStep> planned(ClusterView view, HostView host, List<String> previous) {
        var wanted = view.manifest().controlPlaneEndpoint();
        return Need.of(this, host, Difference.of("API endpoint", String.join(", ", previous), wanted))
                .inputs(new Inputs(
                        host.nodeName(),
                        "https://" + wanted,
                        host.controlPlane() ? KubeadmConfig.localServer(host.config()) : ""))
                .timeoutSeconds(300)
                .attempts(3)
                .skippable()
                .mayInterrupt()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("kubelet/kubelet-says.sh", "kubelet/respawn.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
