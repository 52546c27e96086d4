package dev.kubeone.workflows.contract;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import io.temporal.activity.ActivityInterface;

/** Activities that inspect and maintain etcd over SSH. None of them needs the Kubernetes API. */
@ActivityInterface
public interface EtcdActivities {
    /** Unreachable hosts and lost quorum are part of the result, not failures. */
    EtcdStatus observeEtcd(EtcdStatusRequest request);

    /** Returns when the member is healthy again. */
    Defragmented defragmentEtcdMember(DefragmentRequest request);

    Disarmed disarmEtcdAlarms(DisarmRequest request);
}
