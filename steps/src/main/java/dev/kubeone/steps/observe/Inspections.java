package dev.kubeone.steps.observe;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.MemberDataReader;
import dev.kubeone.steps.operation.Planner;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.recover.Survivors;
import dev.kubeone.steps.restore.RestorePointReader;
import dev.kubeone.steps.step.StepServices;

/**
 * Reads the facts that depend on a request's options, immediately before planning. They are not stored in the history.
 */
public final class Inspections {

    private Inspections() {}

    /** Returns the view with the facts that this kind of run needs. */
    public static ClusterView added(RunKind kind, ClusterView view, StepServices services) {
        // A completed restore must not fail because its backup was deleted in the meantime.
        if (kind.needs(RunKind.Facts.BACKUP) && !Planner.isComplete(kind, view)) {
            return view.inspecting(new RestorePointReader(services.hosts(), services.backups()).read(view));
        }
        if (kind.needs(RunKind.Facts.ETCD_DATA) && !Planner.isComplete(kind, view)) {
            return view.inspecting(new Survivors(MemberDataReader.read(view, services.hosts())));
        }
        return view;
    }
}
