package dev.kubeone.client.run;

import dev.kubeone.client.console.Pause;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.workflows.backup.Mailbox;
import dev.kubeone.workflows.backup.Receiver;
import dev.kubeone.workflows.backup.Sender;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Sends requests about backups to a worker. */
public record BackupRequests(Server server) {
    /** How long a member may take to write a snapshot, after other members have failed. */
    private static final Duration SNAPSHOT = Duration.ofMinutes(15);

    /** Consumes a download. */
    public interface Download {
        void from(InputStream received) throws IOException;
    }

    /** Call this before a long request, because it fails quickly if there is no worker. */
    public BackupAnswer list(String cluster) {
        return send(BackupRequest.of(Action.LIST, cluster, "", List.of()));
    }

    public BackupAnswer send(BackupRequest request) {
        return start(request).result(BackupAnswer.class);
    }

    public BackupAnswer download(BackupRequest request, Download download) throws IOException {
        var workflow = start(request);
        var mailbox = mailbox(workflow.stub());
        try {
            download.from(
                    request.action() == Action.SNAPSHOT ? new Receiver(mailbox, SNAPSHOT) : new Receiver(mailbox));
        } catch (Mailbox.ClosedException closed) {
            return workflow.result(BackupAnswer.class);
        } catch (IOException | RuntimeException failed) {
            abort(workflow.stub(), failed);
            throw failed;
        }
        return workflow.result(BackupAnswer.class);
    }

    public BackupAnswer upload(BackupRequest request, Consumer<OutputStream> source) {
        var workflow = start(request);
        try {
            var sender = new Sender(mailbox(workflow.stub()));
            source.accept(sender);
            sender.finish();
        } catch (Mailbox.ClosedException closed) {
            return workflow.result(BackupAnswer.class);
        } catch (RuntimeException failed) {
            abort(workflow.stub(), failed);
            throw failed;
        }
        return workflow.result(BackupAnswer.class);
    }

    private Mailbox mailbox(WorkflowStub workflow) {
        return new Mailbox(server.client(), workflow.getExecution(), "the worker", pause -> {
            server.restartDeadWorker(() -> {});
            Pause.of(pause);
        });
    }

    /** Without this, the worker would wait two minutes for the next message. */
    private static void abort(WorkflowStub workflow, Exception reason) {
        try {
            workflow.terminate("the client stopped the transfer");
        } catch (WorkflowException e) {
            reason.addSuppressed(e);
        }
    }

    private WorkerRequest start(BackupRequest request) {
        return WorkerRequest.start(
                server, WorkflowTypes.BACKUP, request.action().what(), request.cluster(), request);
    }
}
