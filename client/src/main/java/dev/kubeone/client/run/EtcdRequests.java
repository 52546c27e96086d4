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
import dev.kubeone.workflows.trust.WorkflowDescriptor;
import dev.kubeone.workflows.trust.WorkflowTypes;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends the requests of the {@code etcd} commands. Each method throws an {@link OperatorException} on failure. */
public record EtcdRequests(Server server, KubeOneCluster manifest) {
    private static final String DEFRAGMENT = "defragment etcd";

    public EtcdStatus status() {
        return start(WorkflowTypes.ETCD_STATUS, "check etcd", new EtcdStatusRequest(manifest))
                .result(EtcdStatus.class);
    }

    /** Refused while another member is being defragmented, or while a run could restart one. */
    public Defragmented defragment(String member, boolean compact, boolean force) {
        return start(WorkflowTypes.ETCD_DEFRAGMENT, DEFRAGMENT, new DefragmentRequest(manifest, member, compact, force))
                .result(Defragmented.class);
    }

    /**
     * Like {@link #defragment}, for all healthy members. The worker continues if this process exits.
     *
     * @param finished receives each member as soon as it is done
     */
    public Defragmentation defragmentAll(boolean compact, boolean force, Consumer<Defragmented> finished) {
        var all = start(
                WorkflowTypes.ETCD_DEFRAGMENT_ALL, DEFRAGMENT, new DefragmentRequest(manifest, "", compact, force));
        var stub = all.stub();
        var shown = new LinkedHashSet<Defragmented>();
        // One long poll: a busy server rejects short ones. A failure is reported with the result below.
        var closed = stub.getResultAsync(Defragmentation.class).handle((any, failure) -> true);
        for (var over = false; !over; ) {
            over = closed.copy().completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
            server.restartDeadWorker(() -> {});
            doneSoFar(stub).stream().filter(shown::add).forEach(finished);
        }
        var result = all.result(Defragmentation.class);
        result.done().stream().filter(shown::add).forEach(finished);
        return result;
    }

    private <I> WorkerRequest start(WorkflowDescriptor<I> type, String what, I input) {
        return WorkerRequest.start(server, type, what, manifest.name(), input);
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
        return start(WorkflowTypes.ETCD_DISARM, "disarm etcd alarms", new DisarmRequest(manifest, member, force))
                .result(Disarmed.class);
    }
}
