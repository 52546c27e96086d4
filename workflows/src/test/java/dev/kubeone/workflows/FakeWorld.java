package dev.kubeone.workflows;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.KubeconfigAnswer;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.MachinesAnswer;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.ManifestRecord;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.BatchStages;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.ManifestDigests;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.ActivityWorkerShutdownException;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * An in-memory fake of the activities. It records which of the configured steps have run and plans the remaining ones.
 * Tests can make steps fail or block.
 */
public final class FakeWorld implements ObservationActivities {
    private final List<Stage> wanted = new CopyOnWriteArrayList<>();
    private final Map<String, Failure> quarantined = new ConcurrentHashMap<>();
    private volatile BatchPolicy rollout = BatchPolicy.NONE;
    private final List<Blocker> blockers = new CopyOnWriteArrayList<>();
    private final Set<String> done = ConcurrentHashMap.newKeySet();
    private final Map<String, Deque<FailureKind>> failures = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> gates = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> silent = new ConcurrentHashMap<>();
    private final Map<String, Runnable> silentAfter = new ConcurrentHashMap<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger mostRunning = new AtomicInteger();

    /** Entries such as "start cp-1/A" and "end cp-1/A", in chronological order. */
    public final List<String> log = Collections.synchronizedList(new CopyOnWriteArrayList<>());

    public final List<StepInput> inputs = new CopyOnWriteArrayList<>();
    public final List<HostRequest> looks = new CopyOnWriteArrayList<>();
    public final List<ApiRequest> apiRequests = new CopyOnWriteArrayList<>();

    /** Whether all hosts are nodes of a running cluster. */
    public volatile boolean installed;

    /** The control plane whose API server is not healthy. */
    public volatile String withoutApi = "";

    public volatile boolean briefFails;

    /** The steps that are still needed after they have succeeded. */
    public final Set<String> withoutEffect = ConcurrentHashMap.newKeySet();

    /** The cluster's record of its manifest; if null, plans have no digests. That of every request is "wanted". */
    public volatile String appliedManifest;

    public final List<RunNotice> told = new CopyOnWriteArrayList<>();

    /** The IDs of the workflows that sent the notifications. */
    public final List<String> tellers = new CopyOnWriteArrayList<>();

    /** Whether a notification receiver is configured. */
    public volatile boolean tells;

    /** Whether the receiver rejects all notifications. */
    public volatile boolean deaf;

    public final List<List<String>> remembered = new CopyOnWriteArrayList<>();

    /** Findings of every plan. {@link #foundLater} is added only after a step has finished. */
    public final List<Finding> found = new CopyOnWriteArrayList<>();

    public final List<Finding> foundLater = new CopyOnWriteArrayList<>();

    /** Whether an unreachable host blocks a plan, as guards do. */
    public volatile boolean needsEveryHost;

    /** The number of upcoming host observations that fail because the worker is lost. */
    public final AtomicInteger workersToLose = new AtomicInteger();

    // --- test setup

    public FakeWorld wants(String stage, Lane... lanes) {
        wanted.add(Stage.of(stage, List.of(lanes)));
        return this;
    }

    public FakeWorld wants(Stage stage) {
        wanted.add(stage);
        return this;
    }

    /** Adds batches of workers, each followed by the gate "cluster/Gate-n". */
    public FakeWorld wantsBatches(BatchPolicy how, Lane... lanes) {
        rollout = how;
        var gate = Example.step("cluster", "Gate", new StepPolicy(60, 1, false, false));
        wanted.addAll(new BatchStages(how).of("Upgrade workers", List.of(lanes), gate));
        return this;
    }

    /** Quarantines a worker in the plan, so that the run excludes it from the start. */
    public void quarantines(String host) {
        quarantined.put(
                host, new Failure(FailureKind.HOST_UNREACHABLE, "look", host, "it does not answer", "see to it"));
    }

    public void blocks(Blocker blocker) {
        blockers.add(blocker);
    }

    /** Makes the next attempts of the step fail with these kinds of failure. */
    public void fails(String stepId, FailureKind... kinds) {
        failures.computeIfAbsent(stepId, id -> new ArrayDeque<>()).addAll(List.of(kinds));
    }

    /** After the step first fails, the host is unreachable for this many observations. */
    public void isSilentAfter(String stepId, String host, int looks) {
        silentAfter.put(stepId, () -> silent.putIfAbsent(host, new AtomicInteger(looks)));
    }

    /** Blocks the step, or the observation of the host, until {@link #open} is called. */
    public void holds(String stepId) {
        gates.put(stepId, new CountDownLatch(1));
    }

    public void open(String stepId) {
        gates.get(stepId).countDown();
    }

    public int mostRunning() {
        return mostRunning.get();
    }

    // --- activities

    @Override
    public FormerHosts findFormerHosts(KubeOneCluster manifest) {
        return FormerHosts.NONE;
    }

    @Override
    public WorkerFacts observeWorker() {
        return new WorkerFacts(true, "test", "", tells, "", "", false);
    }

    @Override
    public HostFacts observeHost(HostRequest request) {
        looks.add(request);
        if (workersToLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            throw ApplicationFailure.newNonRetryableFailure(
                    "the worker stopped", ActivityWorkerShutdownException.class.getName());
        }
        var host = request.host().displayName();
        if (silent.getOrDefault(host, new AtomicInteger()).getAndDecrement() > 0) {
            return HostFacts.unreachable(
                    host, new Failure(FailureKind.HOST_UNREACHABLE, "connect", host, "no route to host", "check it"));
        }
        waitAtGate(host);
        var facts = Example.facts(request.host());
        return !installed
                ? facts
                : facts.toBuilder()
                        .cluster(HostFacts.ClusterState.NONE.toBuilder()
                                .complete(true)
                                .adminConf(true)
                                .apiHealthy(!host.equals(withoutApi))
                                .build())
                        .software(new HostFacts.Software(
                                "",
                                request.manifest().versions().kubernetes(),
                                "",
                                "",
                                true,
                                List.of(),
                                List.of(),
                                List.of()))
                        .build();
    }

    @Override
    public ClosedPorts observeConnections(ConnectionsRequest request) {
        return ClosedPorts.NONE;
    }

    @Override
    public ApiFacts observeApi(ApiRequest request) {
        apiRequests.add(request);
        if (briefFails && request.hosts().isEmpty()) {
            throw ApplicationFailure.newNonRetryableFailure("the brief observation failed", "test");
        }
        return ApiFacts.NONE.toBuilder().reachable(installed).build();
    }

    @Override
    public Plan plan(PlanRequest request) {
        var left = wanted.stream()
                .map(stage -> new Stage(
                        stage.title(),
                        stage.lanes().stream()
                                .map(lane -> new Lane(lane.title(), left(lane)))
                                .filter(lane -> !lane.steps().isEmpty())
                                .toList(),
                        stage.part()))
                .filter(stage -> !stage.lanes().isEmpty())
                .toList();
        var silence = request.facts().hosts().stream()
                .filter(host -> needsEveryHost && !host.reachable())
                .map(host -> Blocker.of("HostReachable", host.host(), "it does not answer", "check it"))
                .toList();
        // Gates are planned only if a batch remains.
        var batches = left.stream().anyMatch(stage -> stage.part().kind() == Part.Kind.BATCH);
        var stages = left.stream()
                .filter(stage -> batches || stage.part().kind() != Part.Kind.GATE)
                .toList();
        return PlanBuilder.builder()
                .action("")
                .next(List.of())
                .kind(request.kind())
                .cluster(request.manifest().name())
                .kubernetesVersion(request.manifest().versions().kubernetes())
                .hosts(request.manifest().hosts().stream()
                        .map(host -> host.displayName())
                        .toList())
                .stages(stages)
                .kept(List.of())
                .blockers(silence.isEmpty() ? blockers : silence)
                .warnings(List.of())
                .findings(Stream.concat(found.stream(), done.isEmpty() ? Stream.of() : foundLater.stream())
                        .toList())
                .hash("hash" + (stages.hashCode() ^ blockers.hashCode()))
                .rollout(rollout)
                .quarantined(Map.copyOf(quarantined))
                .manifests(appliedManifest == null ? null : new ManifestDigests("wanted", appliedManifest))
                .build();
    }

    private List<PlannedStep> left(Lane lane) {
        return lane.steps().stream().filter(step -> !done.contains(step.id())).toList();
    }

    @Override
    public void recordManifest(ManifestRecord record) {
        appliedManifest = record.digest();
    }

    @Override
    public void rememberFindings(FindingsRequest request) {
        remembered.add(request.findings().stream().map(Finding::id).toList());
    }

    @Override
    public void tell(RunNotice notice) {
        if (deaf) {
            throw FailureCodec.encode(new Failure(FailureKind.RUNTIME, "tell", "", "status 500", ""), null);
        }
        tellers.add(Activity.getExecutionContext().getInfo().getWorkflowId());
        told.add(notice);
    }

    @Override
    public KubeconfigAnswer readKubeconfig(KubeconfigRequest request) {
        if (request.publicKeyset().isEmpty()) {
            throw FailureCodec.encode(
                    new Failure(FailureKind.CREDENTIALS, "seal", "", "no key came", "send a key"), null);
        }
        return new KubeconfigAnswer("sealed:" + request.publicKeyset());
    }

    @Override
    public MachinesAnswer machines(MachinesRequest request) {
        return new MachinesAnswer(List.of());
    }

    /**
     * Returns the objects to register. They are separate because a dynamic activity cannot also have typed activities.
     */
    public Object[] activities() {
        return new Object[] {this, (DynamicActivity) this::execute};
    }

    private Object execute(EncodedValues arguments) {
        var input = arguments.get(0, StepInput.class);
        inputs.add(input);
        log.add("start " + input.step().id());
        mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
        try {
            waitAtGate(input.step().id());
            failIfTold(input);
        } finally {
            running.decrementAndGet();
        }
        if (!withoutEffect.contains(input.step().id())) {
            done.add(input.step().id());
        }
        log.add("end " + input.step().id());
        return new StepResult(
                true, "did " + Activity.getExecutionContext().getInfo().getActivityType(), 7);
    }

    private void waitAtGate(String name) {
        var gate = gates.get(name);
        if (gate == null) {
            return;
        }
        try {
            for (var beats = 0; beats < 600; beats++) {
                if (gate.await(100, TimeUnit.MILLISECONDS)) {
                    return;
                }
                Activity.getExecutionContext().heartbeat(beats);
            }
            throw Activity.wrap(new TimeoutException("nobody opened the gate of " + name));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw Activity.wrap(stopped);
        }
    }

    private void failIfTold(StepInput input) {
        var next = failures.getOrDefault(input.step().id(), new ArrayDeque<>()).poll();
        if (next != null) {
            log.add("fail " + input.step().id());
            silentAfter.getOrDefault(input.step().id(), () -> {}).run();
            throw FailureCodec.encode(
                    new Failure(next, input.step().title(), input.step().host(), "it was told to", "look"), null);
        }
    }
}
