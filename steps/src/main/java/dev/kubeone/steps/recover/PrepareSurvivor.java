package dev.kubeone.steps.recover;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Removes all other members in a copy of the survivor's data. The static pod never has {@code --force-new-cluster}, which would remove them again at every restart. */
@Does("remove the other members in a copy of the data")
@Uses("etcd/data/scratch.sh")
public final class PrepareSurvivor implements ScriptStep<PrepareSurvivor.Inputs> {

    public record Inputs(String name, String work) {}

    public Optional<PlannedStep> planned(HostView host, MemberData member, Replacement replacement) {
        return Need.of(this, host, "etcd has lost quorum")
                .inputs(new Inputs(member.name(), replacement.work()))
                .timeoutSeconds(1800)
                .attempts(3)
                .planned();
    }
}
