package dev.kubeone.steps.repair;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Returns a node's host to the state before its join. Unlike a reset of the host, it keeps packages, images and settings. */
public final class ResetNode implements Step<ResetNode.Inputs>, ScriptStep {

    public record Inputs(String node) {}

    @Override
    public String title() {
        return "reset the node";
    }

    Optional<PlannedStep> planned(HostView host, String reason) {
        var kept = host.facts().cluster().etcdData() ? "; its etcd data is kept in /var/lib/etcd-kept" : "";
        return Need.of(this, host, reason + "; its pods stop and lose their emptyDir volumes" + kept)
                .inputs(new Inputs(host.nodeName()))
                .timeoutSeconds(900)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("kubelet/static-pods.sh", "pki/user-files.sh", "etcd/data/kept.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
