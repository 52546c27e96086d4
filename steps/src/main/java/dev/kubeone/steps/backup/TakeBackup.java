package dev.kubeone.steps.backup;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/**
 * Takes a backup before an operation that may lose data or keys. It requires an etcd member that responds, but neither
 * quorum nor the API.
 */
public final class TakeBackup implements Step<TakeBackup.Inputs> {

    public record Inputs(BackupSource source) {}

    @Override
    public String title() {
        return "back up the cluster";
    }

    /** Returns the step, which an operator can skip if it fails. */
    public Optional<PlannedStep> planned(ClusterView view, String reason) {
        return Need.of(this, reason)
                .inputs(new Inputs(BackupSource.of(view.manifest())))
                .timeoutSeconds(3600)
                .attempts(3)
                .skippable()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var input = context.input();
        var order = new BackupTaker.Order(
                input.cluster(), input.runId() + "/" + input.step().id(), false);
        var backup = new BackupTaker(context::session, context.backups(), context.progress()::line)
                .take(order, inputs.source(), input.controlPlanes());
        return new StepResult(
                true,
                backup.name() + ": " + backup.keys() + " keys at revision " + backup.revision() + "; "
                        + context.backups().place(backup)
                        + (backup.recipients().isEmpty() ? "; only the worker's key can decrypt it" : ""),
                0);
    }
}
