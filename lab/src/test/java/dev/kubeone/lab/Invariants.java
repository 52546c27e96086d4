package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** What must be true of a cluster after every operation and every fault. See docs/contributing/testing.md. */
public final class Invariants implements AutoCloseable {
    private final LabCluster lab;
    private final ChangingCluster cluster;
    private final WriteLedger ledger = new WriteLedger();

    public Invariants(LabCluster lab, ChangingCluster cluster) {
        this.lab = lab;
        this.cluster = cluster;
    }

    /** Adds a Secret and a pod on each node, and starts to write. */
    public void begin() {
        cluster.writeData();
        new PeerPods(cluster).deploy();
        new PolicyWatch(lab.hosts(), cluster).deploy();
        reconnect();
    }

    /** Continues with the current control planes and credentials. */
    public void reconnect() {
        follow(cluster.controlPlanes);
    }

    /** Continues through these hosts, whenever they have an API server. The first one has the credentials. */
    public void follow(List<String> controlPlanes) {
        ledger.follow(
                ApiProbe.adminTls(lab.hosts(), controlPlanes.get(0)),
                controlPlanes.stream().map(cluster::addressOf).toList());
    }

    public GuardedWorkload.Api api() {
        return ledger::get;
    }

    /** Returns the backups in the store, newest first. */
    public JsonNode backups() {
        return lab.client("backup", "list", cluster.name(), "-o", "json").json().path("backups");
    }

    /** Accepts the loss of the writes since one of the {@link #backups}. */
    public void announceRestoreOf(JsonNode backup) {
        ledger.announceRestoreOf(backup.findValue("revision").asLong());
    }

    public void assertHold(String after) throws IOException, InterruptedException {
        reconnect();
        try (var drift =
                lab.startClient(List.of("drift", "-m", cluster.manifest().toString()))) {
            ledger.assertComplete(after);
            cluster.assertMembers();
            cluster.assertVoters();
            new PeerPods(cluster).assertReachableFromANewPod();
            new PolicyWatch(lab.hosts(), cluster).assertNothingPassed();
            drift.await(Duration.ofMinutes(10)).mustSucceed();
        }
    }

    @Override
    public void close() {
        ledger.close();
    }
}
