package dev.kubeone.steps.endpoint;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.List;
import java.util.Optional;

/** Points a node's kubeconfigs at the new API endpoint. The old one is not used, so it may be down. */
@Does("move the kubeconfigs to the new API endpoint")
@Uses({"kubelet/kubelet-says.sh", "kubelet/respawn.sh"})
public final class MoveKubeconfigs implements ScriptStep<MoveKubeconfigs.Inputs> {

    public record Inputs(String node, String server, String localServer) {}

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
}
