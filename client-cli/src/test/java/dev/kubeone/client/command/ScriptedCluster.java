package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Scripted activities that simulate a cluster for the real workflow. */
final class ScriptedCluster implements ObservationActivities {
    static final String SECRET = "client-key-data: c2VjcmV0";

    final RecipientKey key = RecipientKey.generate();
    private final List<Plan> plans = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    final Map<String, PlanRequest> planned = new ConcurrentHashMap<>();
    final List<String> ran = new CopyOnWriteArrayList<>();
    final List<MachinesRequest> machineChanges = new CopyOnWriteArrayList<>();
    volatile CountDownLatch machineGate = new CountDownLatch(0);
    final List<List<String>> remembered = new CopyOnWriteArrayList<>();

    /** Sets the plans to return, in order. The last one is repeated. */
    void plans(Plan... answers) {
        plans.addAll(List.of(answers));
    }

    /** Blocks steps until {@link #letStepsGo} is called. */
    void holdSteps() {
        gate = new CountDownLatch(1);
    }

    void letStepsGo() {
        gate.countDown();
    }

    void failing(String step) {
        failing.add(step);
    }

    void healed(String step) {
        failing.remove(step);
    }

    @Override
    public FormerHosts findFormerHosts(KubeOneCluster manifest) {
        return FormerHosts.NONE;
    }

    @Override
    public WorkerFacts observeWorker() {
        return WorkerFacts.silent(false, "test", key.publicKeyset());
    }

    @Override
    public HostFacts observeHost(HostRequest request) {
        var none = new Failure(FailureKind.HOST_UNREACHABLE, "observe", "", "scripted", "");
        return HostFacts.unreachable(request.host().displayName(), none);
    }

    @Override
    public ClosedPorts observeConnections(ConnectionsRequest request) {
        return ClosedPorts.NONE;
    }

    @Override
    public ApiFacts observeApi(ApiRequest request) {
        return ApiFacts.NONE.toBuilder().build();
    }

    @Override
    public Plan plan(PlanRequest request) {
        if (!request.requester().planOnly()) {
            planned.put(request.manifest().name(), request);
        }
        return plans.size() > 1 ? plans.remove(0) : plans.get(0);
    }

    @Override
    public void recordManifest(ManifestRecord record) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void rememberFindings(FindingsRequest request) {
        remembered.add(request.findings().stream().map(Finding::id).toList());
    }

    @Override
    public void tell(RunNotice notice) {
        throw new AssertionError("this worker tells nobody");
    }

    /** Simulates one MachineDeployment that always has the most recently requested size. */
    @Override
    public MachinesAnswer machines(MachinesRequest request) {
        if (request.change() != MachinesRequest.Change.NONE) {
            machineChanges.add(request);
            await(machineGate);
        }
        var machine = new MachinesAnswer.Machine("pool-a-x2x", "1.34.4", "node-7", "Ready");
        var replicas = request.replicas() == 0 ? 1 : request.replicas();
        return new MachinesAnswer(List.of(new MachinesAnswer.Deployment(
                "pool-a",
                replicas,
                "1.34.4",
                request.change() == MachinesRequest.Change.PAUSE,
                replicas == 1 ? "" : "1 of " + replicas + " machines at v1.34.4",
                List.of(machine))));
    }

    @Override
    public KubeconfigAnswer readKubeconfig(KubeconfigRequest request) {
        return new KubeconfigAnswer(Sealer.seal(
                request.publicKeyset(),
                SECRET.getBytes(UTF_8),
                request.manifest().name()));
    }

    /** The step activities. They need a separate object because a dynamic activity cannot also be a typed one. */
    DynamicActivity steps() {
        return this::step;
    }

    private static void await(CountDownLatch gate) {
        try {
            if (!gate.await(20, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the test never let the steps go");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private Object step(EncodedValues input) {
        var step = Activity.getExecutionContext().getInfo().getActivityType();
        await(gate);
        if (failing.contains(step)) {
            throw FailureCodec.encode(
                    new Failure(FailureKind.COMMAND_FAILED, step, "w-1", "no space left on device", "free space"),
                    null);
        }
        ran.add(step);
        return new StepResult(true, "changed", 5);
    }
}
