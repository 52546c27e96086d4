package dev.kubeone.workflows.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.PlanSummary;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.fleet.SoakCheck;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.manifest.MaintenanceWindow;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.Example;
import dev.kubeone.workflows.FakeWorld;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.FleetActivities;
import dev.kubeone.workflows.contract.FleetWorkflow;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunContracts.ApplyWorkflow;
import dev.kubeone.workflows.orchestration.RunWorkflows.ApplyWorkflowImpl;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.failure.ApplicationErrorCategory;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.WorkerOptions;
import io.temporal.worker.WorkflowImplementationOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rollouts with skipped time. Each cluster is alone at a site of the same name, and has ordinary runs on a fake world. */
class FleetWorkflowTest {
    private static final DecisionRequest ALL = about("");

    private final DroppedActivityTasks dropped = new DroppedActivityTasks();
    private final TestWorkflowEnvironment environment =
            TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                    .setInitialTime(Instant.parse("2027-01-04T09:00:00Z"))
                    .setWorkflowServiceStubsOptions(WorkflowServiceStubsOptions.newBuilder()
                            .addGrpcClientInterceptor(dropped)
                            .build())
                    .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                            .setDataConverter(WorkflowJson.dataConverter())
                            .build())
                    .build());
    private final Map<String, FakeWorld> worlds = new TreeMap<>();
    private final Map<String, Condition> health = new ConcurrentHashMap<>();
    private final Map<String, Survey.Hold> holds = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> checks = new ConcurrentHashMap<>();
    private final FakeWorld coordinator = new FakeWorld();
    private FleetWorkflow rollout;
    private final AtomicInteger surveys = new AtomicInteger();
    private HistoryLimit limit = HistoryLimit.DEFAULT;
    private WorkerOptions coordinatorOptions = WorkerOptions.getDefaultInstance();

    @AfterEach
    void stop() {
        dropped.stop();
        environment.close();
    }

    @Test
    void twoWeeksOfSoakTimesAndWindowsNeedOnlyAShortHistory() {
        var saturday = new MaintenanceWindow(List.of("saturday"), "22:00", "04:00", "Europe/Berlin");
        var monday = new MaintenanceWindow(List.of("monday"), "10:00", "12:00", "UTC");
        start(
                true,
                new Wave<>("canary", 1, Duration.ofDays(2).toSeconds(), "0", false, List.of(cluster("a"))),
                new Wave<>(
                        "half",
                        1,
                        Duration.ofDays(2).toSeconds(),
                        "0",
                        false,
                        List.of(cluster("b", saturday), cluster("c"))),
                new Wave<>("rest", 1, 0, "0", false, List.of(cluster("d", monday))));

        assertThat(end().state()).isEqualTo(RunState.DONE);

        assertThat(startOf("a")).startsWith("2027-01-04T09:0");
        assertThat(startOf("c")).as("it does not wait behind a closed window").startsWith("2027-01-06T09:");
        assertThat(startOf("b")).startsWith("2027-01-09T21:00");
        assertThat(startOf("d")).as("the soak time ends after Monday's window").startsWith("2027-01-18T10:00");
        assertThat(checks.get("a")).as("every five minutes").hasValueGreaterThan(2 * 24 * 12 - 5);
        assertThat(environment
                        .getWorkflowClient()
                        .fetchHistory(Names.rollout("shops"))
                        .getEvents())
                .hasSizeLessThan(600);
    }

    /** The runs finish before the worker takes their surveys, so the rollout cancels those in the queue. */
    @Test
    void aBusyWorkerDoesNotHoldUpTheWaves() {
        coordinatorOptions = WorkerOptions.newBuilder()
                .setMaxConcurrentActivityTaskPollers(1)
                .setMaxWorkerActivitiesPerSecond(2)
                .setDisableEagerExecution(true)
                .build();
        start(true, wave("canary", 3600, cluster("a")), wave("rest", 3600, cluster("b")));

        assertThat(end().state()).isEqualTo(RunState.DONE);
        assertThat(startOf("b")).startsWith("2027-01-04T10:0");
    }

    @Test
    void anUnhealthyClusterHoldsTheNextWaveAndSoaksAgainAfterItRecovers() {
        start(true, wave("canary", 3600, cluster("a")), wave("rest", 0, cluster("b")));
        await("a", State.SOAKING);
        health.put("a", Condition.unhealthy("Deployment shop/web has 0 of 2 replicas"));
        environment.sleep(Duration.ofHours(3));

        assertThat(rollout.status().state()).isEqualTo(RunState.NEEDS_ATTENTION);
        assertThat(progress("a").detail()).contains("shop/web");
        assertThat(coordinator.told).singleElement().satisfies(notice -> {
            assertThat(List.of(notice.event(), notice.fleet(), notice.cluster()))
                    .containsExactly("waiting", "shops", "a");
            assertThat(notice.what()).contains("shop/web");
        });
        health.clear();
        environment.sleep(Duration.ofMinutes(50));
        assertThat(progress("a").state()).isEqualTo(State.SOAKING);
        assertThat(worlds.get("b").log).isEmpty();

        assertThat(end().state()).isEqualTo(RunState.DONE);
        assertThat(worlds.get("a").inputs).hasSize(1);
    }

    @Test
    void unknownHealthDoesNotPassTheSoakTime() {
        health.put("a", Condition.unknown("timed out"));
        start(true, wave("canary", 600, cluster("a")), wave("rest", 0, cluster("b")));
        await("a", State.UNKNOWN);
        environment.sleep(Duration.ofHours(1));
        assertThat(worlds.get("b").log).isEmpty();

        rollout.skip(about("a"));

        assertThat(end().clusters()).map(ClusterProgress::state).containsExactly(State.SKIPPED, State.DONE);
    }

    @Test
    void aFailureStopsNewStartsButNotARunningCluster() {
        var wave = new Wave<>("all", 2, 0, "0", false, List.of(cluster("a"), cluster("b"), cluster("c")));
        start(false, wave);
        var planned = awaitState(RunState.AWAITING_APPROVAL);
        var blocker = Blocker.of("EtcdHealthy", "", "etcd has no quorum", "repair it");
        worlds.get("a").blocks(blocker);
        worlds.get("b").holds("cp-1/Upgrade");
        rollout.approve(ApproveRequest.ofPlan(planned.planHash(), "ann"));

        await("a", State.FAILED);
        assertThat(progress("a").detail()).contains("etcd has no quorum");
        worlds.get("b").open("cp-1/Upgrade");
        await("b", State.DONE);
        assertThat(worlds.get("c").log).isEmpty();

        rollout.skip(about("a"));
        assertThat(end().state()).isEqualTo(RunState.DONE_IN_PART);
        assertThat(progress("c").state()).isEqualTo(State.DONE);
    }

    @Test
    void aFailureWithinTheBudgetDoesNotStopTheRollout() {
        start(false, new Wave<>("all", 1, 0, "50%", false, List.of(cluster("a"), cluster("b"))));
        var planned = awaitState(RunState.AWAITING_APPROVAL);
        worlds.get("a").blocks(Blocker.of("EtcdHealthy", "", "etcd has no quorum", "repair it"));
        rollout.approve(ApproveRequest.ofPlan(planned.planHash(), "ann"));

        assertThat(end().clusters()).map(ClusterProgress::state).containsExactly(State.FAILED, State.DONE);
    }

    @Test
    void aPlanThatHasBecomeMoreDisruptiveWaitsForApproval() {
        start(false, wave("all", 0, cluster("a"), cluster("b")));
        var planned = awaitState(RunState.AWAITING_APPROVAL);
        worlds.get("a").wants("Labels", Example.lane(Example.step("cp-1", "Label")));
        worlds.get("b").wants("More", Example.lane(interrupting("Restart")));
        rollout.approve(ApproveRequest.ofPlan(planned.planHash(), "ann"));

        await("b", State.RUNNING);
        var run = environment.getWorkflowClient().newWorkflowStub(ApplyWorkflow.class, Names.clusterWorkflow("b"));
        var waiting = Awaitility.await()
                .ignoreExceptions()
                .until(run::status, status -> status.state() == RunState.AWAITING_APPROVAL);
        assertThat(progress("a").state()).isEqualTo(State.DONE);
        assertThat(waiting.planChange()).singleElement().asString().contains("cp-1");
        assertThat(worlds.get("b").log).isEmpty();

        run.approve(ApproveRequest.ofPlan(waiting.planHash(), "ann"));
        assertThat(end().state()).isEqualTo(RunState.DONE);
    }

    @Test
    void aManifestThatWasAppliedMeanwhileIsNotReplacedWithoutApproval() {
        var wave = wave("all", 0, cluster("a"), cluster("b"), cluster("c"));
        worlds.values().forEach(world -> world.appliedManifest = "old");
        worlds.get("c").tells = true;
        start(false, wave);
        var planned = awaitState(RunState.AWAITING_APPROVAL);
        worlds.get("b").appliedManifest = "wanted";
        worlds.get("c").appliedManifest = "hotfix";

        rollout.approve(ApproveRequest.ofPlan(planned.planHash(), "ann"));

        Awaitility.await().until(() -> !worlds.get("c").told.isEmpty());
        assertThat(worlds.get("c").told.get(0).what()).contains("approval of plan", "another manifest was applied");
        assertThat(worlds.get("c").log).isEmpty();
        assertThat(rollout.status().clusters())
                .map(ClusterProgress::state)
                .containsExactly(State.DONE, State.DONE, State.RUNNING);
        assertThat(worlds.values()).map(world -> world.appliedManifest).containsExactly("wanted", "wanted", "hotfix");
    }

    @Test
    void aCancelledRolloutLetsItsRunFinishAndStartsNoOther() {
        var wave = wave("all", 0, cluster("a"), cluster("b"));
        worlds.get("a").holds("cp-1/Upgrade");
        start(true, wave);
        await("a", State.RUNNING);

        assertThat(rollout.cancel(ALL).message()).endsWith("still running: a");
        worlds.get("a").open("cp-1/Upgrade");

        assertThatThrownBy(this::end).hasStackTraceContaining("the rollout was cancelled");
        assertThat(worlds.get("a").log).contains("end cp-1/Upgrade");
        assertThat(worlds.get("b").log).isEmpty();
    }

    @Test
    void aWaveWaitsForItsApprovalAPauseAndALockedCluster() {
        start(true, new Wave<>("all", 1, 0, "0", true, List.of(cluster("a"))));
        var planned = awaitState(RunState.AWAITING_APPROVAL);
        assertThatThrownBy(() -> rollout.approve(ApproveRequest.ofPlan(planned.planHash(), "ann")))
                .hasStackTraceContaining("something else");
        holds.put("a", new Survey.Hold(Survey.Kind.LOCKED, "another run"));
        rollout.approve(new ApproveRequest(planned.planHash(), "ann", "all"));
        Awaitility.await().until(() -> progress("a").detail().equals("waiting for another run"));

        rollout.pause(ALL);
        holds.clear();
        environment.sleep(Duration.ofDays(1));
        assertThat(worlds.get("a").log).isEmpty();

        rollout.resume(ALL);
        assertThat(end().state()).isEqualTo(RunState.DONE);
    }

    @Test
    void aLongWaitIsSurveyedOncePerMinute() {
        holds.put("a", new Survey.Hold(Survey.Kind.LOCKED, "another run"));
        start(true, wave("all", 0, cluster("a")));
        environment.sleep(Duration.ofMinutes(30));
        surveys.set(0);

        environment.sleep(Duration.ofHours(1));

        assertThat(surveys).hasValueBetween(55, 65);
    }

    /**
     * Neither limit is reached during the plans. Unlike the real server, the test server rejects the cancellation of an activity that
     * has just completed.
     */
    @ParameterizedTest
    @CsvSource({"1000000, 1, PENDING", 20 * FleetRequest.RESULT_BYTES_PER_HOST + ", 1000000, DONE"})
    void aRolloutWhoseHistoryFillsUpFinishesItsOpenRunsStopsAndNotifies(long bytes, long events, State canary) {
        limit = new HistoryLimit(bytes, events);
        start(true, wave("canary", 0, cluster("a", 20)), wave("rest", 0, cluster("b")));

        awaitState(RunState.CANCELLED);

        assertThat(progress("a").state()).isEqualTo(canary);
        Awaitility.await().until(() -> !coordinator.told.isEmpty());
        assertThat(coordinator.told.get(0).what()).endsWith(HistoryLimit.REASON);
        assertThat(worlds.get("b").log).isEmpty();
    }

    private static DecisionRequest about(String cluster) {
        return new DecisionRequest(cluster, "ann", "");
    }

    private static PlannedStep interrupting(String name) {
        return Example.step("cp-1", name).toBuilder().mayInterrupt(true).build();
    }

    private static Wave<FleetRequest.Cluster> wave(String name, long soakSeconds, FleetRequest.Cluster... clusters) {
        return new Wave<>(name, 1, soakSeconds, "0", false, List.of(clusters));
    }

    private FleetRequest.Cluster cluster(String name, MaintenanceWindow... windows) {
        return cluster(name, 0, windows);
    }

    private FleetRequest.Cluster cluster(String name, int workers, MaintenanceWindow... windows) {
        var world = new FakeWorld().wants("Upgrade", Example.lane(interrupting("Upgrade")));
        worlds.put(name, world);
        var worker = environment.newWorker(Names.atSite(Names.TASK_QUEUE, name));
        worker.registerWorkflowImplementationTypes(ApplyWorkflowImpl.class, NoticeWorkflowImpl.class);
        worker.registerActivitiesImplementations(world.activities());
        worker.registerActivitiesImplementations(new Activities());
        var policy = UpgradePolicy.DEFAULT.toBuilder().windows(List.of(windows)).build();
        return new FleetRequest.Cluster(
                Example.manifest(name, 1, workers).toBuilder()
                        .site(name)
                        .upgrade(policy)
                        .build(),
                FileBundle.EMPTY);
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private void start(boolean approved, Wave<FleetRequest.Cluster>... waves) {
        var worker = environment.newWorker(Names.TASK_QUEUE, coordinatorOptions);
        worker.registerWorkflowImplementationTypes(NoticeWorkflowImpl.class);
        worker.registerWorkflowImplementationFactory(
                FleetWorkflow.class,
                input -> new FleetWorkflowImpl(input.get(0, FleetRequest.class), limit),
                WorkflowImplementationOptions.getDefaultInstance());
        worker.registerActivitiesImplementations(new Activities(), coordinator);
        environment.start();
        rollout = environment
                .getWorkflowClient()
                .newWorkflowStub(
                        FleetWorkflow.class,
                        WorkflowOptions.newBuilder()
                                .setTaskQueue(Names.TASK_QUEUE)
                                .setWorkflowId(Names.rollout("shops"))
                                .build());
        WorkflowClient.start(
                rollout::roll,
                new FleetRequest("shops", "", RunKind.APPLY, RunOptions.NONE, false, approved, "ann", List.of(waves)));
    }

    private RolloutStatus end() {
        return WorkflowStub.fromTyped(rollout).getResult(RolloutStatus.class);
    }

    private String startOf(String cluster) {
        return environment
                .getWorkflowClient()
                .newUntypedWorkflowStub(Names.clusterWorkflow(cluster))
                .describe()
                .getStartTime()
                .toString();
    }

    private ClusterProgress progress(String cluster) {
        return rollout.status().clusters().stream()
                .filter(each -> each.cluster().equals(cluster))
                .findFirst()
                .orElseThrow();
    }

    private void await(String cluster, State state) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(progress(cluster).state()).isEqualTo(state));
    }

    private RolloutStatus awaitState(RunState state) {
        return Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(rollout::status, status -> status.state() == state);
    }

    /** The test server lists no workers, so the real activities run in {@code FleetIT}. */
    private final class Activities implements FleetActivities {
        @Override
        public Survey surveyClusters(Survey.Request request) {
            surveys.incrementAndGet();
            var now = new TreeMap<>(holds);
            now.keySet().retainAll(request.sites().keySet());
            return changed(
                    new Survey(now),
                    request.untilChanged() && now.equals(request.known().holds()));
        }

        @Override
        public PlanSummary summarizePlan(PlanSummary.Request request) {
            return PlanSummary.of(environment
                    .getWorkflowClient()
                    .newUntypedWorkflowStub(request.workflowId())
                    .query("plan", Plan.class));
        }

        @Override
        public SoakCheck checkSoakingCluster(SoakCheck.Request request) {
            var name = request.manifest().name();
            checks.computeIfAbsent(name, any -> new AtomicInteger()).incrementAndGet();
            var now = health.getOrDefault(name, Condition.HEALTHY);
            return changed(new SoakCheck(now, List.of()), now.health() == request.known());
        }

        private static <T> T changed(T result, boolean same) {
            if (same) {
                throw ApplicationFailure.newBuilder()
                        .setMessage("")
                        .setType(UNCHANGED)
                        .setCategory(ApplicationErrorCategory.BENIGN)
                        .build();
            }
            return result;
        }
    }
}
