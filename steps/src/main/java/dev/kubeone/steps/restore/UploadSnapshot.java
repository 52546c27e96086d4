package dev.kubeone.steps.restore;

import dev.kubeone.hosts.Command;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Streams the snapshot of a backup from the store to a control plane, which verifies its digest. */
@Does("upload the snapshot")
public final class UploadSnapshot implements Step<UploadSnapshot.Inputs> {

    private static final Duration LIMIT = Duration.ofHours(1);

    public record Inputs(String backup, String work) {}

    public Optional<PlannedStep> planned(HostView host, Backup backup, Replacement replacement) {
        return Need.of(this, host, "from backup " + backup.name())
                .inputs(new Inputs(backup.name(), replacement.work()))
                .timeoutSeconds((int) LIMIT.toSeconds())
                .interruptible()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var store = context.backups();
        var backup = store.find(context.input().cluster(), inputs.backup());
        var command = new Command(
                "receive-snapshot",
                Script.file("restore/receive-snapshot.sh").text(),
                Map.of("WORK", inputs.work(), "BYTES", Long.toString(backup.bytes()), "SHA256", backup.sha256()),
                LIMIT);
        var result = context.session().upload(command, sink -> store.snapshot(backup, sink));
        if (!result.succeeded()) {
            throw new OperatorException(
                    ScriptReport.failure(title(), context.input().step().host(), result));
        }
        return new StepResult(true, backup.bytes() + " bytes, digest verified", 0);
    }
}
