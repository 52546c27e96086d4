package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Moves the prepared data into place and keeps the previous data. */
@Does("replace the etcd data")
@Uses({"etcd/data/stop.sh", "access/api-server-files.sh", "kubeadm/render.sh"})
public final class ReplaceEtcdData implements ScriptStep<ReplaceEtcdData.Inputs> {

    public record Inputs(String node, String work, String kept, long generation) {}

    public Optional<PlannedStep> planned(HostView host, Replacement replacement) {
        return Need.of(this, host, "the current data is kept in " + replacement.kept())
                .inputs(new Inputs(host.nodeName(), replacement.work(), replacement.kept(), replacement.generation()))
                .timeoutSeconds(1800)
                .planned();
    }
}
