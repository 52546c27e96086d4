package dev.kubeone.steps.controlplane;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.storage.MemberScripts;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import java.util.Optional;

/**
 * Keeps an etcd member from founding an empty cluster if its data is missing. Manifests from kubeadm, KubeOne and older
 * releases allow that.
 */
@Does("prevent etcd from starting without its data")
public final class ProtectEtcd implements HostScript<ProtectEtcd.Inputs> {

    public record Inputs() {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (!host.member() || !ComponentFlags.etcdCouldFoundCluster(host.facts().components())) {
            return Optional.empty();
        }
        var rendered = NodeVersion.controlPlaneDiffers(view, host)
                || ConfigureComponents.differences(view, host).containsKey(ComponentFlags.ETCD);
        // The restart could cost the quorum, and must not keep the run from repairing anything else.
        var degraded = !view.controlPlanes().stream().allMatch(HostView::observed);
        return rendered || degraded
                ? Optional.empty()
                : Need.of(this, host, "etcd would found an empty cluster if its data were missing")
                        .inputs(new Inputs())
                        .timeoutSeconds(900)
                        .attempts(3)
                        .mayInterrupt()
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return MemberScripts.replacing(Script.of(getClass())).with("kubeadm/render.sh");
    }
}
