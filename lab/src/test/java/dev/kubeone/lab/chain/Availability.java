package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.GuardedWorkload;
import dev.kubeone.lab.Invariants;
import dev.kubeone.lab.LabHosts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;

/** Checks that nodes stay ready and a workload stays available, except on the hosts that a scenario breaks. */
final class Availability implements AutoCloseable {
    /** The node controller reports a node without heartbeats, and marks its pods as not ready. */
    private static final String LOST_NODES =
            "get events -o json --field-selector reason=NodeNotReady,involvedObject.kind=Node"
                    + " | jq -r '.items[] | select(.source.component != \"kubelet\") | \"\\(.involvedObject.name) at \\(.lastTimestamp)\"'";

    private final LabHosts hosts;
    private final ChangingCluster cluster;
    private final Invariants invariants;
    private final Set<String> failing = new HashSet<>();
    private final Set<String> seen = new HashSet<>();
    private GuardedWorkload workload;
    private int looks;

    Availability(LabHosts hosts, ChangingCluster cluster, Invariants invariants) {
        this.hosts = hosts;
        this.cluster = cluster;
        this.invariants = invariants;
    }

    boolean hasBegun() {
        return workload != null;
    }

    void begin() {
        workload = new GuardedWorkload(hosts, invariants.api());
        newlyLost();
    }

    /** Exempts nodes and their pods until the next check. */
    void expectFailureOf(String... nodes) {
        failing.addAll(List.of(nodes));
        if (hasBegun()) {
            workload.expectFailureOf(failing);
        }
    }

    void expectOutage() {
        cluster.controlPlanes.forEach(this::expectFailureOf);
        cluster.workers.forEach(this::expectFailureOf);
    }

    void assertKept() {
        cluster.kubectl("wait deployment/guarded --for=jsonpath={.status.readyReplicas}=3 --timeout=120s");
        var lost = newlyLost();
        lost.forEach(event -> System.out.println("  not ready: " + event));
        assertThat(lost).as("nodes that became not ready").allMatch(event -> failing.contains(event.split(" ", 2)[0]));
        assertThat(workload.breaches()).as("times with too few ready pods").isEmpty();
        Awaitility.await("a sample of the workload").until(() -> workload.looks() > looks + 1);
        looks = workload.looks();
        failing.clear();
        workload.expectFailureOf(failing);
    }

    private List<String> newlyLost() {
        return cluster.kubectl(LOST_NODES).lines().filter(seen::add).toList();
    }

    @Override
    public void close() {
        if (hasBegun()) {
            workload.close();
        }
    }
}
