package dev.kubeone.steps.operation.renew;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Saves a control plane's files on its host. Unlike a backup, this needs neither valid certificates nor a running etcd. */
public final class SaveControlPlane implements HostStep<SaveControlPlane.Inputs>, ScriptStep {
    /** @param database whether etcd's database is copied, because no snapshot can be taken */
    public record Inputs(String directory, boolean database) {}

    @Override
    public String title() {
        return "save the control plane's files";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var directory = "/var/lib/kubeone/before-renewal-"
                + view.options(RunKind.RenewOptions.class).requestedAtMs();
        var database = copiesDatabase(view);
        return Need.of(
                        this,
                        host,
                        "keeps the certificates" + (database ? " and etcd's database" : "") + " in " + directory)
                .inputs(new Inputs(directory, database))
                .timeoutSeconds(600)
                .planned();
    }

    static boolean copiesDatabase(ClusterView view) {
        return !view.facts().api().reachable()
                || view.controlPlanes().stream()
                        .allMatch(host -> host.facts().components().certificatesHoldSeconds() <= 0);
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("access/api-server-files.sh", "etcd/storage/copy-database.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
