package dev.kubeone.steps.operation.renew;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/** Saves a control plane's files on its host. Unlike a backup, this needs neither valid certificates nor a running etcd. */
@Does("save the control plane's files")
@Uses({"access/api-server-files.sh", "etcd/storage/copy-database.sh"})
public final class SaveControlPlane implements HostScript<SaveControlPlane.Inputs> {
    /** @param database whether etcd's database is copied, because no snapshot can be taken */
    public record Inputs(String directory, boolean database) {}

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
}
