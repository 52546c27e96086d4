package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.compat.Dialect;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmentation;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@code etcd members}, {@code status}, {@code defragment} and {@code disarm} with both launchers. */
final class EtcdCommandsTest extends KubeOneCase {
    private static final List<EtcdAlarm> NOSPACE = List.of(new EtcdAlarm("1e", "cp-2", EtcdAlarm.NOSPACE));

    @ParameterizedTest
    @EnumSource
    void membersHasKubeOnesTableAndFields(Dialect dialect) throws IOException {
        etcd.alarms = NOSPACE;

        assertThat(run(dialect, "-m kubeone.yaml etcd members -o table")).isZero();
        assertThat(out()).isEqualTo("""
                ID                    NAME  PEER-URLS                  CLIENT-URLS                IS-LEARNER  ALARMS
                30                    cp-2  [https://192.0.2.12:2380]  [https://192.0.2.12:2379]  false       [NOSPACE]
                47                    cp-3  [https://192.0.2.13:2380]  [https://192.0.2.13:2379]  false       []
                18446744073709551615  cp-1  [https://192.0.2.11:2380]  [https://192.0.2.11:2379]  false       []
                """);

        assertThat(run(dialect, "etcd members -o json")).isZero();
        assertThat(json().get(2)).hasToString("""
                {"ID":18446744073709551615,"Name":"cp-1","PeerURLs":["https://192.0.2.11:2380"],\
                "ClientURLs":["https://192.0.2.11:2379"],"IsLearner":false,"Alarms":[]}""");
    }

    @Test
    void withoutQuorumMembersWarnsAndStatusNamesTheOptions() {
        etcd.quorum = EtcdStatus.Quorum.LOST;

        assertThat(client("etcd members")).isZero();
        assertThat(err()).contains("may be outdated");
        assertThat(client("etcd status")).isEqualTo(11);
        assertThat(out()).contains("prod: etcd has lost quorum", "kubeone-client etcd recover");
    }

    @ParameterizedTest
    @EnumSource
    void statusShowsSizesAndAlarms(Dialect dialect) {
        assertThat(run(dialect, "etcd status")).isZero();
        assertThat(out())
                .startsWith("prod: etcd is healthy; members responding: 3 of 3, quorum: 2\n")
                .containsPattern("cp-2 +1e +follower +3.6.5 +1800 MB +40 MB +83% of 2147 MB +2 +70 +healthy")
                .contains("etcd defragment --all --compact");

        etcd.alarms = NOSPACE;
        assertThat(run(dialect, "etcd status")).isEqualTo(11);
        assertThat(out()).contains("Alarm: NOSPACE on cp-2", "kubeone-client apply");
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY,0", "UNHEALTHY,11", "UNKNOWN,14"})
    void theWorstMemberDecidesTheExitCode(Health health, int code) throws IOException {
        etcd.third = new Condition(health, "a reason");

        assertThat(client("etcd status -o json")).isEqualTo(code);
        assertThat(json().path("health").asText()).isEqualTo(health.name());
    }

    @Test
    void defragmentsTheLeaderLastAndCompactsOnce() throws IOException {
        assertThat(kubeone("etcd defragment --all --compact -o json")).isZero();

        assertThat(json().findValuesAsText("member")).containsExactly("cp-2", "cp-3", "cp-1");
        assertThat(etcd.defragmented).extracting(DefragmentRequest::compact).containsExactly(true, false, false);
        assertThat(etcd.defragmented).noneMatch(DefragmentRequest::force);
    }

    @Test
    void stopsAtTheFirstRefusal() {
        etcd.refuses = true;

        assertThat(client("etcd defragment --all")).isEqualTo(21);
        assertThat(err()).contains("no room");
        assertThat(etcd.defragmented).hasSize(1);
    }

    @Test
    void reportsASkippedMember() {
        etcd.third = Condition.unhealthy("connection refused");

        assertThat(client("etcd defragment --all --force")).isEqualTo(20);
        assertThat(out()).contains("Defragmented cp-2 from 1800 MB to 40 MB.", "Defragmented cp-1");
        assertThat(err()).contains("skipped because not healthy: cp-3");
    }

    @Test
    void refusesBadArgumentsBeforeAnyChange() {
        for (var line :
                List.of("etcd", "etcd defragment", "etcd disarm", "etcd disarm cp-1 --all", "etcd disarm a b")) {
            assertThat(client(line)).as(line).isEqualTo(2);
        }
        assertThat(client("etcd defragment cp-9")).isEqualTo(11);
        assertThat(err()).contains("\"cp-9\" not found", "cp-1, cp-2, cp-3");
        assertThat(etcd.defragmented).isEmpty();
        assertThat(etcd.disarmed).isEmpty();
    }

    @Test
    void doesNotDefragmentDuringARun() {
        cluster.plans(Samples.reset("cp-1"), Samples.reset());
        cluster.holdSteps();
        assertThat(client("start-reset -y --detach")).isZero();

        assertThat(client("etcd defragment cp-2")).isEqualTo(22);
        assertThat(etcd.defragmented).isEmpty();
        cluster.letStepsGo();
        assertThat(client("watch prod")).isZero();
    }

    @Test
    void defragmentsWhileARunIsParked() {
        cluster.plans(Samples.plan());
        cluster.failing("PrepareOs");
        assertThat(client("start-install -y")).isEqualTo(23);

        assertThat(client("etcd defragment cp-2")).isZero();
    }

    @Test
    void noRunStartsDuringADefragmentationWhichNeedsNoClient() throws Exception {
        var defragmentation = detachedDefragmentation();

        assertThat(client("start-install -y")).isEqualTo(22);
        assertThat(err()).contains("etcd is being defragmented");

        etcd.gate.countDown();
        assertThat(defragmentation.getResult(Defragmentation.class).done()).hasSize(3);
    }

    @Test
    void aRetriedRunWaitsForTheDefragmentation() throws Exception {
        cluster.plans(Samples.reset("cp-1"), Samples.reset());
        var step = Samples.reset("cp-1").steps().findFirst().orElseThrow().name();
        cluster.failing(step);
        assertThat(client("start-reset -y")).isEqualTo(23);
        detachedDefragmentation();
        cluster.healed(step);

        assertThat(client("retry prod")).isZero();
        awaitDeferrals();

        assertThat(cluster.ran).isEmpty();
        etcd.gate.countDown();
        assertThat(client("watch prod")).isZero();
        assertThat(cluster.ran).contains(step);
    }

    @Test
    void aRunThatNoClientHasCheckedWaitsBeforeItObserves() throws Exception {
        cluster.plans(Samples.reset());
        assertThat(client("start-reset -y")).isZero();
        var request = WorkflowJson.dataConverter()
                .fromPayloads(
                        0,
                        Optional.of(history()
                                .get(0)
                                .getWorkflowExecutionStartedEventAttributes()
                                .getInput()),
                        RunRequest.class,
                        RunRequest.class);
        detachedDefragmentation();

        start("ResetWorkflow", Names.clusterWorkflow("prod"), request);
        awaitDeferrals();

        assertThat(history()).noneMatch(HistoryEvent::hasActivityTaskCompletedEventAttributes);
        etcd.gate.countDown();
        assertThat(client("watch prod")).isZero();
    }

    /** Returns while the first of all members is being defragmented. */
    private WorkflowStub detachedDefragmentation() throws InterruptedException {
        assertThat(client("etcd disarm --all")).isZero();
        var request = new DefragmentRequest(etcd.disarmed.get(0).manifest(), "", false, false);
        etcd.gate = new CountDownLatch(1);
        var stub = start("EtcdDefragmentAllWorkflow", Names.defragmentWorkflow("prod"), request);
        etcd.started.await();
        return stub;
    }

    private WorkflowStub start(String type, String id, Object request) {
        var stub = temporal.getWorkflowClient()
                .newUntypedWorkflowStub(
                        type,
                        WorkflowOptions.newBuilder()
                                .setWorkflowId(id)
                                .setTaskQueue(Names.TASK_QUEUE)
                                .build());
        stub.start(request);
        return stub;
    }

    private void awaitDeferrals() {
        Awaitility.await()
                .until(() -> history().stream()
                                .map(event -> event.getActivityTaskFailedEventAttributes()
                                        .getFailure()
                                        .getApplicationFailureInfo()
                                        .getType())
                                .filter(RunExclusionActivities.DEFERRED::equals)
                                .count()
                        >= 2);
    }

    private List<HistoryEvent> history() {
        return temporal.getWorkflowClient()
                .fetchHistory(Names.clusterWorkflow("prod"))
                .getEvents();
    }

    @Test
    void statusNamesTheRemedyForWrongVoters() {
        etcd.third = Condition.unhealthy("cp-2 has no vote");
        etcd.wrongVoters = List.of("cp-3");
        etcd.quorum = EtcdStatus.Quorum.LOST;

        assertThat(client("etcd status")).isEqualTo(11);
        assertThat(out())
                .contains("raft voters on cp-3", "backup create", "restore latest")
                .doesNotContain("etcd recover");
    }

    @Test
    void twoOperatorsCannotDefragmentAtOnce() throws Exception {
        etcd.gate = new CountDownLatch(1);
        var first = CompletableFuture.supplyAsync(() -> run("etcd", "defragment", "cp-2"));
        etcd.started.await();

        assertThat(run("etcd", "defragment", "cp-3")).isEqualTo(22);
        etcd.gate.countDown();
        assertThat(first.get()).isZero();
        assertThat(etcd.defragmented).hasSize(1);
    }

    @Test
    void disarmReportsWhatItDid() {
        assertThat(kubeone("etcd disarm --all")).isZero();
        assertThat(out()).isEqualTo("No alarms to disarm.\n");

        etcd.alarms = NOSPACE;
        assertThat(kubeone("etcd disarm cp-2 --force")).isZero();
        assertThat(out()).isEqualTo("Disarmed NOSPACE on cp-2.\n");
        assertThat(err()).contains("warning: still full");
        assertThat(etcd.disarmed)
                .extracting(request -> request.member() + request.force())
                .containsExactly("false", "cp-2true");
    }
}
