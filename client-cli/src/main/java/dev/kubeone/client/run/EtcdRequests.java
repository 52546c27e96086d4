package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmentation;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.contract.EtcdDefragmentAllWorkflow;
import dev.kubeone.workflows.contract.EtcdDefragmentWorkflow;
import dev.kubeone.workflows.contract.EtcdDisarmWorkflow;
import dev.kubeone.workflows.contract.EtcdStatusWorkflow;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends the requests of the {@code etcd} commands. Each method throws an {@link OperatorException} on failure. */
public record EtcdRequests(Server server, KubeOneCluster manifest) {
    private static final WorkerRequest STATUS =
            new WorkerRequest(EtcdStatusWorkflow.class, "etcd-status", "check etcd", Duration.ofMinutes(2));
    private static final WorkerRequest DEFRAGMENT = new WorkerRequest(
            EtcdDefragmentWorkflow.class, "etcd-defragment", "defragment etcd", Duration.ofMinutes(30));
    private static final WorkerRequest DISARM =
            new WorkerRequest(EtcdDisarmWorkflow.class, "etcd-disarm", "disarm etcd alarms", Duration.ofMinutes(3));

    public EtcdStatus status() {
        return STATUS.send(server, manifest.name(), new EtcdStatusRequest(manifest), EtcdStatus.class);
    }

    /** Refused while another member is being defragmented, or while a run could restart one. */
    public Defragmented defragment(String member, boolean compact, boolean force) {
        var stub = start(DEFRAGMENT, new DefragmentRequest(manifest, member, compact, force));
        return DEFRAGMENT.result(stub, manifest.name(), Defragmented.class);
    }

    /**
     * Like {@link #defragment}, for all healthy members. The worker continues if this process exits.
     *
     * @param finished receives each member as soon as it is done
     */
    public Defragmentation defragmentAll(boolean compact, boolean force, Consumer<Defragmented> finished) {
        var all = new WorkerRequest(
                EtcdDefragmentAllWorkflow.class,
                DEFRAGMENT.prefix(),
                DEFRAGMENT.what(),
                DEFRAGMENT.limit().multipliedBy(manifest.controlPlane().hosts().size()));
        var stub = start(all, new DefragmentRequest(manifest, "", compact, force));
        var shown = new LinkedHashSet<Defragmented>();
        // One long poll: a busy server rejects short ones. A failure is reported with the result below.
        var closed = stub.getResultAsync(Defragmentation.class).handle((any, failure) -> true);
        for (var over = false; !over; ) {
            over = closed.copy().completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
            doneSoFar(stub).stream().filter(shown::add).forEach(finished);
        }
        var result = all.result(stub, manifest.name(), Defragmentation.class);
        result.done().stream().filter(shown::add).forEach(finished);
        return result;
    }

    private WorkflowStub start(WorkerRequest kind, DefragmentRequest request) {
        return kind.startExclusively(server, manifest.name(), Names.defragmentWorkflow(manifest.name()), request);
    }

    private static List<Defragmented> doneSoFar(WorkflowStub stub) {
        try {
            return stub.query(EtcdDefragmentAllWorkflow.PROGRESS, Defragmentation.class)
                    .done();
        } catch (WorkflowException noWorker) {
            // A query needs a worker, which may be restarting. The result has the same list.
            return List.of();
        }
    }

    public Disarmed disarm(String member, boolean force) {
        return DISARM.send(server, manifest.name(), new DisarmRequest(manifest, member, force), Disarmed.class);
    }
}
