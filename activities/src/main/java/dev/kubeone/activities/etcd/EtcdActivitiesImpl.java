package dev.kubeone.activities.etcd;

import dev.kubeone.activities.record.KnownClusters;
import dev.kubeone.activities.record.OpenRuns;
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
import dev.kubeone.steps.record.ClusterHosts;
import dev.kubeone.workflows.contract.EtcdActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link EtcdActivities}. */
public record EtcdActivitiesImpl(KnownClusters clusters, OpenRuns runs) implements EtcdActivities {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdActivitiesImpl.class);
    private static final String DEFRAGMENT = "defragment etcd";

    @Override
    public EtcdStatus observeEtcd(EtcdStatusRequest request) {
        return on(
                request.manifest(),
                "check etcd",
                hosts -> gateway(request.manifest(), hosts).status());
    }

    @Override
    public Defragmented defragmentEtcdMember(DefragmentRequest request) {
        return on(request.manifest(), DEFRAGMENT, hosts -> {
            hosts.confirmed(DEFRAGMENT, request.manifest().controlPlane().hosts());
            runs.requireNoneElsewhere(request.manifest().name(), DEFRAGMENT, hosts.lock());
            var etcd = maintainer(request.manifest(), hosts);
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
        return on(
                request.manifest(),
                "disarm etcd's alarms",
                hosts -> maintainer(request.manifest(), hosts).disarm(request.member(), request.force()));
    }

    private static EtcdGateway gateway(KubeOneCluster manifest, ClusterHosts hosts) {
        return new EtcdGateway(
                manifest.name(),
                manifest.controlPlane().hosts(),
                (host, command) -> hosts.session(host).run(command));
    }

    private static EtcdMaintainer maintainer(KubeOneCluster manifest, ClusterHosts hosts) {
        // On another port, a load balancer listens.
        var endpoint =
                manifest.apiEndpoint().port() == 6443 ? manifest.apiEndpoint().host() : "";
        var jobs = new DefragmentJobs(manifest.controlPlane().hosts(), hosts::session, endpoint);
        return new EtcdMaintainer(gateway(manifest, hosts), jobs, line -> {
            if (line != null) {
                LOG.info("{}: {}", manifest.name(), line);
            }
        });
    }

    /** An operator is waiting for the result, and decides whether to try again. */
    private <R> R on(KubeOneCluster manifest, String what, Function<ClusterHosts, R> work) {
        try {
            return clusters.on(manifest, what, work);
        } catch (OperatorException e) {
            // A worker that is stopping leaves the activity to another one.
            throw Thread.currentThread().isInterrupted()
                    ? FailureCodec.encode(e.failure(), e)
                    : FailureCodec.encodeFinal(e.failure());
        }
    }
}
