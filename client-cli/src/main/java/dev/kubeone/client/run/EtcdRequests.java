package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.workflows.contract.EtcdDefragmentWorkflow;
import dev.kubeone.workflows.contract.EtcdDisarmWorkflow;
import dev.kubeone.workflows.contract.EtcdStatusWorkflow;
import java.time.Duration;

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

    /** Refuses while another member is being defragmented, or while a run could restart one. */
    public Defragmented defragment(String member, boolean compact, boolean force) {
        var cluster = manifest.name();
        var working = new Runs(server).atWork(cluster).filter(run -> !waitsForOperator(run));
        if (working.isPresent()) {
            throw new OperatorException(
                    FailureKind.HELD_BY_ANOTHER_RUN,
                    DEFRAGMENT.what(),
                    cluster,
                    "a run is in progress and may restart etcd members: "
                            + working.get().summary(),
                    "wait for it to finish: kubeone-client watch " + cluster);
        }
        return DEFRAGMENT.sendExclusively(
                server, cluster, new DefragmentRequest(manifest, member, compact, force), Defragmented.class);
    }

    public Disarmed disarm(String member, boolean force) {
        return DISARM.send(server, manifest.name(), new DisarmRequest(manifest, member, force), Disarmed.class);
    }

    private boolean waitsForOperator(RunDescription run) {
        return new Runs(server)
                .run(run.reference())
                .snapshot()
                .status()
                .filter(status -> status.state().waitsForPerson())
                .isPresent();
    }
}
