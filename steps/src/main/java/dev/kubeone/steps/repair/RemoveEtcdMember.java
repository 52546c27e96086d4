package dev.kubeone.steps.repair;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Removes an etcd member, from the host of another one. */
public final class RemoveEtcdMember implements Step<RemoveEtcdMember.Inputs>, ScriptStep {

    /** @param memberId hexadecimal; a member that joins at the same address later has a different one */
    public record Inputs(String memberId, String memberName) {}

    @Override
    public String title() {
        return "remove an etcd member";
    }

    Optional<PlannedStep> planned(HostView on, Member member, String reason) {
        return Need.of(this, on, reason)
                .title("remove etcd member " + member.displayName())
                .after(member.id())
                .inputs(new Inputs(member.id(), member.displayName()))
                .timeoutSeconds(180)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/etcd.sh", "etcd/remove-member.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
