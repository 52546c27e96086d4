package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Two operators with their own Temporal servers manage the same simulated clusters. Each test has its own cluster and hosts. */
@NeedsLab
@Tag(Tier.NIGHTLY)
@ResourceLock(LabHosts.SECOND_LANE)
class TeamIT {
    private static final int USAGE = 2;
    private static final int REFUSED = 21;
    private static final int LOCKED = 22;
    private static final int WAITING = 23;

    @TempDir
    private static Path team;

    private static Laptop ana;
    private static Laptop ben;

    @BeforeAll
    static void start() throws IOException {
        ana = new Laptop(team, "ana");
        ben = new Laptop(team, "ben");
    }

    @AfterAll
    static void stop() {
        try {
            ana.close();
        } finally {
            ben.close();
        }
    }

    @Test
    void aSecondRunIsRefusedUntilTheFirstHasFinished() {
        ana.checkOut("locked", 1).run(0, "apply -y");
        ben.checkOut("locked", 1);
        fault("w-1", "failing: {RebootHost: {}}");
        ana.run(WAITING, "reboot -y --hosts w-1");

        assertThat(ben.run(LOCKED, "reboot -y --hosts cp-1")).contains("reboot, started by root@ana");
        assertThat(ben.run(0, "plan --reset")).contains("locked by another run");
        ben.run(0, "kubeconfig");

        fault("w-1", "");
        ana.run(0, "retry locked");
        ana.run(0, "watch locked");
        ben.run(0, "reboot -y --hosts cp-1");
    }

    @Test
    void aWaitingRunKeepsItsLockThroughARestartAndLosesItBySilence() throws IOException {
        fault("w-2", "failing: {JoinWorker: {}}");
        ana.checkOut("silent", 2).run(WAITING, "apply -y");
        ana.vanish();
        var lock = backdateLock("cp-2_192.0.2.2");
        ana.run(0, "local start");
        SimulatedSite.patiently("a renewal")
                .until(() -> Files.getLastModifiedTime(lock)
                        .toInstant()
                        .isAfter(Instant.now().minusSeconds(60)));
        ben.checkOut("silent", 2).run(LOCKED, "apply -y");

        ana.vanish();
        backdateLock("cp-2_192.0.2.2");
        fault("w-2", "");
        assertThat(ben.run(0, "apply -y")).contains("takes over the lock of a run that has been silent", "root@ana");

        ana.run(0, "local start");
        ana.run(0, "retry silent");
        assertThat(ana.run(LOCKED, "watch silent")).contains("another run took it over: apply, started by root@ben");
        assertThat(ana.run(0, "apply -y")).contains("Nothing to do");
    }

    @Test
    void aParkedRunShowsItsStepAndATerminatedOneLeavesNoLock() throws IOException {
        ben.checkOut("rescued", 3).run(0, "apply -y");
        fault("w-3", "failing: {RebootHost: {}}");
        ana.checkOut("rescued", 3).run(WAITING, "reboot -y --hosts w-3");
        SimulatedSite.patiently("the lock to show the wait")
                .until(() -> Files.readString(lock("cp-3_192.0.2.3")).contains("WAITING"));

        assertThat(ben.run(LOCKED, "apply -y"))
                .contains("waiting for a decision at step w-3: reboot")
                .doesNotContain("injected");

        ana.run(0, "cancel rescued --now --reason test");
        fault("w-3", "");
        assertThat(ana.run(0, "reboot -y --hosts w-3")).doesNotContain("takes over");
    }

    @Test
    void neitherAScheduleNorAnOlderCheckoutDeletesAColleaguesObjects() throws IOException {
        ana.checkOut("shared", 4).run(0, "apply -y");
        ana.run(0, "schedule create --every 300d --fix labels,addons");
        ben.checkOut("shared", 4, "billing").run(0, "apply -y");

        assertThat(ana.fire("schedule", "shared").at("/lastFiring/outcome").asText())
                .isEqualTo("DRIFT_FOUND");
        assertThat(ana.run(REFUSED, "apply -y"))
                .contains("superseded by one that was applied by root@ben", "billing", "--accept-loss changes");
        ana.run(1, "plan --detailed-exitcode");
        ana.run(25, "apply -y --fix labels");
        ana.run(REFUSED, "apply -y");
        assertThat(ben.run(0, "apply -y")).contains("Nothing to do").doesNotContain("last applied");

        ana.run(2, "plan --detailed-exitcode --accept-loss changes");
        assertThat(ana.run(0, "apply -y --accept-loss changes"))
                .contains("a different manifest was last applied by root@ben");
        ana.run(0, "plan --detailed-exitcode");
        assertThat(ana.fire("schedule", "shared").at("/lastFiring/outcome").asText())
                .isEqualTo("NOTHING_TO_DO");
    }

    @Test
    void aScheduleDoesNotRestoreASecretThatAColleagueHasChanged() throws IOException {
        var secret = "files: [{path: /etc/token, secret: %s}]\n";
        ana.checkOut("secrets", 13)
                .edit(text -> text + secret.formatted("first"))
                .run(0, "apply -y");
        ana.run(0, "schedule create --every 300d --fix all");
        ben.checkOut("secrets", 13)
                .edit(text -> text + secret.formatted("second"))
                .run(0, "apply -y");

        assertThat(ana.fire("schedule", "secrets").at("/lastFiring/outcome").asText())
                .isEqualTo("DRIFT_FOUND");
        assertThat(ana.json("history secrets").at("/run/steps")).isEmpty();
    }

    @Test
    void requestsDoNotReachTheClusterThatReusesTheHosts() throws IOException {
        ana.checkOut("two", 5).run(0, "apply -y");
        ana.run(0, "backup schedule create --every 300d");
        ben.checkOut("two", 5).run(0, "start-reset -y");
        ben.checkOut("three", 5).run(0, "apply -y");

        assertThat(ana.run(REFUSED, "kubeconfig two"))
                .contains("belongs to cluster three")
                .doesNotContain("token");
        assertThat(ana.fire("backup schedule", "two").path("lastMessage").asText())
                .contains("belongs to cluster three");
        assertThat(ana.json("backup list two").path("backups"))
                .as("only that of its install")
                .hasSize(1);

        ben.run(0, "start-reset -y");
        ben.checkOut("two", 5).run(0, "apply -y");
        assertThat(ana.run(REFUSED, "kubeconfig two")).contains("another cluster named two");
        assertThat(ana.run(REFUSED, "apply -y")).contains("another cluster named two", "--accept-loss cluster");
        ana.run(0, "apply -y --accept-loss cluster");
        ana.run(0, "kubeconfig two");
    }

    @Test
    void aNodeOfAnotherClusterWithTheSameNameDoesNotCountAsJoined() throws IOException {
        ben.checkOut("twin", 12).run(0, "apply -y");
        var id = team.resolve("simulated/hosts/w-12_198.51.100.12/marks/cluster-id");
        Files.writeString(id, "\"0123456789abcdef\"");

        assertThat(ana.checkOut("twin", 12).run(REFUSED, "apply -y"))
                .contains("w-12: the host belongs to another cluster named twin (ID 0123456789abcdef)");
        ana.run(REFUSED, "start-reset -y");
        assertThat(ben.run(14, "status -m kubeone.yaml")).contains("another cluster named twin");
    }

    @Test
    void aResetPausesTheBackupsAndLatestStaysWithItsCluster() throws IOException {
        ana.checkOut("again", 6).run(0, "apply -y");
        ana.run(0, "backup schedule create --every 300d");
        ana.run(0, "backup create");
        var first = ana.json("backup list").at("/backups/0");
        ana.run(0, "start-reset -y");
        assertThat(ana.json("backup schedule describe").path("paused").asBoolean())
                .isTrue();
        assertThat(ana.run(USAGE, "kubeconfig again")).contains("the cluster was reset");

        ana.run(0, "apply -y");
        assertThat(ana.json("backup schedule describe").path("paused").asBoolean())
                .isFalse();
        assertThat(ana.run(REFUSED, "restore latest -y")).contains("belong to an earlier cluster");
        ana.fire("backup schedule", "again");
        var second = ana.json("backup list").at("/backups/0");
        assertThat(second.path("clusterId").asText())
                .isNotEmpty()
                .isNotEqualTo(first.path("clusterId").asText());
        assertThat(second.path("recipients")).isEqualTo(first.path("recipients"));
    }

    @Test
    void aRefusedDraftDoesNotBecomeTheClustersManifest() throws IOException {
        ana.checkOut("draft", 7).run(0, "apply -y");
        ana.edit(text -> text.replace("1.35.4", "1.33.5").replace("sshUsername: op", "sshUsername: typo"))
                .run(REFUSED, "apply -y");

        ana.run(0, "drift draft");
        ana.run(0, "backup create draft");
        ana.run(0, "backup download latest draft.tar.age --cluster draft");
        assertThat(ana.run(0, "backup inspect draft.tar.age --print-manifest"))
                .contains("1.35.4")
                .doesNotContain("typo");
    }

    @Test
    void aClusterIsRememberedAfterCanceledRunsAndWithoutHistories() throws IOException {
        ana.checkOut("kept", 8).run(0, "apply -y");
        var id = ana.clusterId();
        fault("cp-9", "failing: {PrepareOs: {}}");
        ana.checkOut("kept", 9).run(WAITING, "apply -y --remove-hosts");
        ana.cancel("kept");
        ana.deleteHistories();
        fault("cp-9", "");

        assertThat(ana.run(0, "plan --remove-hosts")).contains("Add control plane cp-9", "remove 2 hosts");
        ana.run(0, "kubeconfig kept");
        fault("cp-8", "unreachableUntil: 99999999999999");
        assertThat(ana.run(REFUSED, "apply -y")).contains("w-9: the host is a node of an earlier cluster named kept");
        assertThat(ana.checkOut("kept", 14).run(REFUSED, "apply -y"))
                .contains("has not been reset", "restore", "--remove-hosts", "start-reset", "--accept-loss cluster");
        fault("cp-8", "");

        ana.checkOut("kept", 9).run(0, "apply -y --remove-hosts");
        assertThat(ben.checkOut("kept", 9).clusterId()).isNotEmpty().isEqualTo(id);
    }

    @Test
    void aColleaguesBackupOpensWithTheTeamsKey() throws IOException {
        var key = AgeKey.generate();
        var keyFile = LabCluster.write(team.resolve("team.key"), key.file());
        ana.checkOut("keys", 10).run(0, "apply -y");
        ana.run(0, "backup create --recipient " + key.recipient());

        assertThat(ben.checkOut("keys", 10).run(0, "backup create")).doesNotContain("backup key");
        ben.run(0, "backup download latest keys.tar.age");
        ben.run(0, "backup inspect keys.tar.age --key " + keyFile);

        var next = AgeKey.generate().recipient();
        ben.edit(text -> text + "backupRecipients: [" + next + "]\n").run(0, "apply -y");
        ana.run(0, "backup create");
        assertThat(ana.json("backup list").at("/backups/0/recipients"))
                .extracting(JsonNode::asText)
                .containsExactly(next);
    }

    @Test
    void statusNamesANewerPatchRelease() {
        ana.checkOut("patched", 11).run(0, "apply -y");
        assertThat(ana.run(0, "status -m kubeone.yaml")).doesNotContain("is available");

        fault("cp-11", "facts: {patchReleases: kubeadm_1.35.4-1.1 kubeadm_1.35.10-1.1 kubeadm_1.35.9-1.1}");
        assertThat(ana.run(0, "status -m kubeone.yaml")).contains("Kubernetes 1.35.10 is available");
    }

    private static void fault(String host, String yaml) {
        LabCluster.write(team.resolve("simulated/faults/" + host + ".yaml"), yaml);
    }

    private static Path lock(String host) {
        return team.resolve("simulated/hosts/" + host + "/marks/run-lock");
    }

    /** The age of a lock is that of its file. */
    private static Path backdateLock(String host) throws IOException {
        return Files.setLastModifiedTime(lock(host), FileTime.from(Instant.now().minusSeconds(600)));
    }
}
