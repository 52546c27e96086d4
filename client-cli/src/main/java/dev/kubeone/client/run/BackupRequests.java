package dev.kubeone.client.run;

import dev.kubeone.client.console.Pause;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.workflows.backup.Mailbox;
import dev.kubeone.workflows.backup.Receiver;
import dev.kubeone.workflows.backup.Sender;
import dev.kubeone.workflows.contract.BackupWorkflow;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Sends requests about backups to a worker. */
public final class BackupRequests {

    private static final Duration SHORT = Duration.ofMinutes(2);
    private static final Duration LONG = Duration.ofHours(6);

    /** How long a member may take to write a snapshot, after other members have failed. */
    private static final Duration SNAPSHOT = Duration.ofMinutes(15);

    private final Server server;

    /** Consumes a download. */
    public interface Download {
        void from(InputStream received) throws IOException;
    }

    public BackupRequests(Server server) {
        this.server = server;
    }

    /** Call this before a long request, because it fails quickly if there is no worker. */
    public BackupAnswer list(String cluster) {
        return send(BackupRequest.of(Action.LIST, cluster, "", List.of()));
    }

    public BackupAnswer send(BackupRequest request) {
        return call(request).send(server, request.cluster(), request, BackupAnswer.class);
    }

    public BackupAnswer download(BackupRequest request, Download download) throws IOException {
        var workflow = call(request).start(server, request.cluster(), request);
        var mailbox = mailbox(workflow);
        try {
            download.from(
                    request.action() == Action.SNAPSHOT ? new Receiver(mailbox, SNAPSHOT) : new Receiver(mailbox));
        } catch (Mailbox.ClosedException closed) {
            return result(request, workflow);
        } catch (IOException | RuntimeException failed) {
            abort(workflow, failed);
            throw failed;
        }
        return result(request, workflow);
    }

    public BackupAnswer upload(BackupRequest request, Consumer<OutputStream> source) {
        var workflow = call(request).start(server, request.cluster(), request);
        try {
            var sender = new Sender(mailbox(workflow));
            source.accept(sender);
            sender.finish();
        } catch (Mailbox.ClosedException closed) {
            return result(request, workflow);
        } catch (RuntimeException failed) {
            abort(workflow, failed);
            throw failed;
        }
        return result(request, workflow);
    }

    private Mailbox mailbox(WorkflowStub workflow) {
        return new Mailbox(server.client(), workflow.getExecution(), "the worker", Pause::of);
    }

    private static BackupAnswer result(BackupRequest request, WorkflowStub workflow) {
        return call(request).result(workflow, request.cluster(), BackupAnswer.class);
    }

    /** Without this, the worker would wait two minutes for the next message. */
    private static void abort(WorkflowStub workflow, Exception reason) {
        try {
            workflow.terminate("the client stopped the transfer");
        } catch (WorkflowException e) {
            reason.addSuppressed(e);
        }
    }

    private static WorkerRequest call(BackupRequest request) {
        var action = request.action();
        var limit = action.transfer() || request.manifest() != null ? LONG : SHORT;
        return new WorkerRequest(BackupWorkflow.class, "backup", action.what(), limit);
    }
}
