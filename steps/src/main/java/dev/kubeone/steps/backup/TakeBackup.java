package dev.kubeone.steps.backup;

import dev.kubeone.model.backup.Retention;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Takes a backup. It requires an etcd member that responds, but neither quorum nor the API. */
@Does("back up the cluster")
public final class TakeBackup implements ClusterStep<TakeBackup.Inputs> {

    /** How many automatic backups of a cluster are kept. */
    private static final int KEPT = 5;

    /**
     * @param keep how many automatic backups are kept; empty if this backup is not automatic
     * @param recipients see {@link BackupRecipients}
     * @param project see {@link ObjectSource#PROJECT}
     * @param manifest as YAML, in the plans of releases that had no {@code project}
     */
    public record Inputs(
            Optional<Integer> keep,
            Optional<List<String>> recipients,
            Optional<Boolean> project,
            Optional<String> manifest) {}

    /** Needed before any node changes its version. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var nodes = view.servingHosts().stream().map(HostView::node).filter(node -> node != null);
        var moves = !view.facts().api().version().equals(view.version())
                || nodes.anyMatch(node -> !node.kubeletVersion().equals(view.version()));
        return moves
                ? beforeChange(view, "required for a rollback, which loses all data written after the backup")
                : Optional.empty();
    }

    /** Returns an automatic backup that cannot be skipped, unless the API is unavailable. */
    public Optional<PlannedStep> beforeChange(ClusterView view, String reason) {
        return view.facts().api().reachable() ? automatic(view, reason).planned() : Optional.empty();
    }

    /** Later runs delete such a backup. */
    public Need<Inputs> automatic(ClusterView view, String reason) {
        return need(view, reason, Optional.of(KEPT));
    }

    /** Returns a backup that is kept until an operator deletes it, and that can be skipped if it fails. */
    public Optional<PlannedStep> planned(ClusterView view, String reason) {
        return need(view, reason, Optional.empty()).skippable().planned();
    }

    private Need<Inputs> need(ClusterView view, String reason, Optional<Integer> keep) {
        var recipients = Optional.of(BackupRecipients.of(view)).filter(keys -> !keys.isEmpty());
        return Need.of(this, reason)
                .inputs(new Inputs(keep, recipients, Optional.of(true), Optional.empty()))
                .timeoutSeconds(3600)
                .attempts(3);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var input = context.input();
        var store = context.backups();
        var order = new BackupTaker.Order(
                input.cluster(),
                input.runId() + "/" + input.step().id(),
                false,
                inputs.keep().isPresent(),
                inputs.recipients().orElse(List.of()));
        var source = inputs.project().isPresent()
                ? BackupSource.of(content(Objects.requireNonNull(input.source())), context.secrets())
                : BackupSource.of(inputs.manifest().orElse(""), input.controlPlanes());
        var started = Instant.now().toEpochMilli();
        var backup = new BackupTaker(context::session, store, context.progress()::line)
                .take(order, source, input.controlPlanes());
        var expired = inputs.keep()
                .map(keep -> new Retention(keep, 0).expired(store.list(input.cluster()), backup))
                .orElse(List.of());
        expired.forEach(store::delete);
        return new StepResult(
                backup.takenAtMs() >= started,
                backup.name() + ": " + backup.keys() + " keys at revision " + backup.revision() + "; "
                        + store.place(backup) + (expired.isEmpty() ? "" : "; old backups deleted: " + expired.size()),
                0,
                BackupRecipients.missing(backup).map(Failure::sentence).stream().toList());
    }

    private static UserContent content(ObjectSource source) {
        return new UserContent(source.manifest(), source.files());
    }
}
