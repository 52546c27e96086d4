package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmentation;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.workflows.contract.EtcdDefragmentAllWorkflow;
import io.temporal.workflow.Async;
import java.util.ArrayList;
import java.util.List;

/** Implements {@link EtcdDefragmentAllWorkflow}. */
public final class EtcdDefragmentAllWorkflowImpl implements EtcdDefragmentAllWorkflow {

    private static final String WHAT = "defragment etcd";

    private final List<Defragmented> done = new ArrayList<>();
    private List<String> skipped = List.of();

    @Override
    public Defragmentation defragment(DefragmentRequest request) {
        var manifest = request.manifest();
        EtcdCall.requireNoActiveRun(manifest.name());
        var status = EtcdCall.result(
                "check etcd", etcd -> Async.function(etcd::observeEtcd, new EtcdStatusRequest(manifest)));
        var healthy = status.healthyLeaderLast();
        skipped = status.voters().stream()
                .filter(voter -> !voter.healthy())
                .map(MemberStatus::label)
                .toList();
        // If no member is healthy, the activity reports why when it is asked for one.
        var members = healthy.isEmpty()
                ? List.of(status.voters().stream()
                        .map(MemberStatus::id)
                        .findFirst()
                        .orElse(""))
                : healthy.stream().map(MemberStatus::id).toList();
        for (var member : members) {
            // A compaction applies to all members.
            var one = new DefragmentRequest(manifest, member, request.compact() && done.isEmpty(), request.force());
            done.add(EtcdCall.result(WHAT, etcd -> Async.function(etcd::defragmentEtcdMember, one)));
        }
        return progress();
    }

    @Override
    public Defragmentation progress() {
        return new Defragmentation(done, skipped);
    }
}
