package dev.kubeone.steps.repair;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Returns a node's host to the state before its join. Unlike a reset of the host, it keeps packages, images and settings. */
@Does("reset the node")
@Uses({"kubelet/static-pods.sh", "pki/user-files.sh", "etcd/data/kept.sh"})
public final class ResetNode implements ScriptStep<ResetNode.Inputs> {

    public record Inputs(String node) {}

    Optional<PlannedStep> planned(HostView host, String reason) {
        var kept = host.facts().cluster().etcdData() ? "; its etcd data is kept in /var/lib/etcd-kept" : "";
        return Need.of(this, host, reason + "; its pods stop and lose their emptyDir volumes" + kept)
                .inputs(new Inputs(host.nodeName()))
                .timeoutSeconds(900)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }
}
