package dev.kubeone.steps.repair;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Removes an etcd member, from the host of another one. */
@Does("remove an etcd member")
@Uses({"etcd/etcd.sh", "etcd/remove-member.sh"})
public final class RemoveEtcdMember implements ScriptStep<RemoveEtcdMember.Inputs> {

    /** @param memberId hexadecimal; a member that joins at the same address later has a different one */
    public record Inputs(String memberId, String memberName) {}

    Optional<PlannedStep> planned(HostView on, Member member, String reason) {
        return Need.of(this, on, reason)
                .title("remove etcd member " + member.displayName())
                .after(member.id())
                .inputs(new Inputs(member.id(), member.displayName()))
                .timeoutSeconds(180)
                .planned();
    }
}
