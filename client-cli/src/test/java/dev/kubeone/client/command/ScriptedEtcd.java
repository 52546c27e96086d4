package dev.kubeone.client.command;

import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.Condition;
import dev.kubeone.workflows.contract.EtcdActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A scripted etcd of three members, of which cp-1 is the leader. */
final class ScriptedEtcd implements EtcdActivities {
    final List<DefragmentRequest> defragmented = new CopyOnWriteArrayList<>();
    final List<DisarmRequest> disarmed = new CopyOnWriteArrayList<>();
    volatile Condition third = Condition.HEALTHY;
    volatile EtcdStatus.Quorum quorum = EtcdStatus.Quorum.PRESENT;
    volatile List<EtcdAlarm> alarms = List.of();
    volatile List<String> wrongVoters = List.of();
    volatile boolean refuses;
    volatile CountDownLatch gate = new CountDownLatch(0);
    final CountDownLatch started = new CountDownLatch(1);

    @Override
    public EtcdStatus observeEtcd(EtcdStatusRequest request) {
        var members = List.of(
                member(1, "ffffffffffffffff", MemberStatus.LEADER, Condition.HEALTHY),
                member(2, "1e", MemberStatus.FOLLOWER, Condition.HEALTHY),
                member(3, "2f", MemberStatus.FOLLOWER, third));
        return new EtcdStatus(request.manifest().name(), "c1", quorum, members, alarms, List.of(), wrongVoters);
    }

    private static MemberStatus member(int number, String id, String role, Condition condition) {
        var name = "cp-" + number;
        var url = "https://192.0.2.1" + number;
        var space = new EtcdSpace(1_800_000_000, 40_000_000, 2_147_483_648L, 9_000_000_000L);
        return new MemberStatus(
                id,
                name,
                name,
                List.of(url + ":2380"),
                List.of(url + ":2379"),
                role,
                "3.6.5",
                2,
                70,
                60,
                space,
                condition);
    }

    @Override
    public Defragmented defragmentEtcdMember(DefragmentRequest request) {
        defragmented.add(request);
        started.countDown();
        try {
            if (!gate.await(20, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the test never opened the gate");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        if (refuses) {
            throw FailureCodec.encodeFinal(
                    new Failure(FailureKind.REFUSED_BY_GUARD, "defragment etcd", "cp-2", "no room", "free space"));
        }
        var member = observeEtcd(new EtcdStatusRequest(request.manifest())).member(request.member(), "");
        return new Defragmented(member.name(), 1_800_000_000, 40_000_000);
    }

    @Override
    public Disarmed disarmEtcdAlarms(DisarmRequest request) {
        disarmed.add(request);
        return new Disarmed(alarms, alarms.isEmpty() ? List.of() : List.of("still full"));
    }
}
