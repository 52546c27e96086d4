package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.operation.install.InstallOperation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.restore.BackupCompatible;
import dev.kubeone.steps.restore.BackupOfThisCluster;
import dev.kubeone.steps.restore.ControlPlanesKnown;
import dev.kubeone.steps.restore.RestoreLoss;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.RestoredNodes;
import dev.kubeone.steps.restore.RevokedCredentials;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.List;
import java.util.stream.Stream;

/** Restores a backup in place if a control plane of the manifest is still a node, and otherwise onto new hosts. */
public final class RestoreOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var backup = List.of(
                new BackupOfThisCluster(),
                new BackupCompatible(),
                new RestoreLoss(),
                new RevokedCredentials(),
                new ControlPlanesKnown());
        var hosts = RestorePoint.inPlace(view).isEmpty()
                ? InstallOperation.guards(new VersionGuards.SameVersion())
                : InPlace.guards(view);
        return Stream.<Guard>concat(backup.stream(), hosts.stream()).toList();
    }

    @Override
    public List<String> notes(ClusterView view) {
        var nodes = new RestoredNodes(view, RestorePoint.of(view).orElseThrow());
        return Stream.of(
                        RestoreLoss.objects(view).stream(),
                        RevokedCredentials.objects(view).stream(),
                        nodes.notes().stream())
                .flatMap(notes -> notes)
                .toList();
    }

    @Override
    public String action(RunKind kind, ClusterView view, List<PlannedStep> steps) {
        return "restore backup "
                + RestorePoint.of(view)
                        .map(point -> point.backup().name())
                        .orElseGet(
                                () -> view.options(RunKind.RestoreOptions.class).backup());
    }

    @Override
    public List<String> next(ClusterView view) {
        var check = "kubeone-client status -m FILE";
        return RestorePoint.inPlace(view).isEmpty()
                ? List.of(check)
                : List.of(
                        check,
                        "kubeone-client backup list -m FILE   # to undo the restore, restore the backup of type pre-restore");
    }

    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return !RestorePoint.inPlace(view).isEmpty();
    }

    @Override
    public Phase phases() {
        return Phase.either(view -> RestorePoint.inPlace(view).isEmpty(), OnNewHosts.phases(), InPlace.phases());
    }

    /** The marker identifies the request, not the backup, which can be restored more than once. */
    @Override
    public Completion completion(ClusterView view) {
        return Completion.byMarker(
                Replacement.id(view.options(RunKind.RestoreOptions.class).requestedAtMs()));
    }
}
