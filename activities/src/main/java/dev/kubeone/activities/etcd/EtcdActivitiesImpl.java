package dev.kubeone.activities.etcd;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.etcd.space.DefragmentJobs;
import dev.kubeone.steps.etcd.space.EtcdGateway;
import dev.kubeone.steps.etcd.space.EtcdMaintainer;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.workflows.contract.EtcdActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link EtcdActivities}. */
public final class EtcdActivitiesImpl implements EtcdActivities {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdActivitiesImpl.class);

    private final Hosts hosts;

    public EtcdActivitiesImpl(Hosts hosts) {
        this.hosts = hosts;
    }

    @Override
    public EtcdStatus observeEtcd(EtcdStatusRequest request) {
        return withoutRetry(() -> gateway(request.manifest()).status());
    }

    @Override
    public Defragmented defragmentEtcdMember(DefragmentRequest request) {
        var etcd = maintainer(request.manifest());
        return withoutRetry(() -> {
            if (request.compact()) {
                etcd.compact()
                        .ifPresent(revision -> LOG.info(
                                "{}: compacted etcd to revision {}",
                                request.manifest().name(),
                                revision));
            }
            return etcd.defragment(request.member(), request.force(), "add --force");
        });
    }

    @Override
    public Disarmed disarmEtcdAlarms(DisarmRequest request) {
        return withoutRetry(() -> maintainer(request.manifest()).disarm(request.member(), request.force()));
    }

    private EtcdGateway gateway(KubeOneCluster manifest) {
        return new EtcdGateway(
                manifest.name(),
                manifest.controlPlane().hosts(),
                (host, command) -> hosts.session(HostAddresses.of(host)).run(command));
    }

    private EtcdMaintainer maintainer(KubeOneCluster manifest) {
        // On another port, a load balancer listens.
        var endpoint =
                manifest.apiEndpoint().port() == 6443 ? manifest.apiEndpoint().host() : "";
        var jobs = new DefragmentJobs(
                manifest.controlPlane().hosts(), host -> hosts.session(HostAddresses.of(host)), endpoint);
        return new EtcdMaintainer(gateway(manifest), jobs, line -> {
            if (line != null) {
                LOG.info("{}: {}", manifest.name(), line);
            }
        });
    }

    /** An operator is waiting for the result, and decides whether to try again. */
    private static <R> R withoutRetry(Supplier<R> work) {
        try {
            return work.get();
        } catch (OperatorException e) {
            // A worker that is stopping leaves the activity to another one.
            throw Thread.currentThread().isInterrupted()
                    ? FailureCodec.encode(e.failure(), e)
                    : FailureCodec.encodeFinal(e.failure());
        }
    }
}
