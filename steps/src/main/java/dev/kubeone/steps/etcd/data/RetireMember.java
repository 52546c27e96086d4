package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Stops a control plane that is not part of the new etcd cluster, so that it can only return by joining. */
@Does("stop the former etcd member permanently")
@Uses("etcd/data/stop.sh")
public final class RetireMember implements ScriptStep<RetireMember.Inputs> {

    public record Inputs(String node, String kept) {}

    public Optional<PlannedStep> planned(HostView host, Replacement replacement) {
        return Need.of(
                        this,
                        host,
                        "its data is kept in " + replacement.kept() + "; the next apply joins the host again")
                .inputs(new Inputs(host.nodeName(), replacement.kept()))
                .timeoutSeconds(1800)
                .skippable()
                .mayInterrupt()
                .planned();
    }
}
