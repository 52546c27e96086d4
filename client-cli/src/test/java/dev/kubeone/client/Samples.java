package dev.kubeone.client;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.BatchStages;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.model.run.Decision;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.RunStatusBuilder;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.model.run.StepStatusBuilder;
import java.util.List;
import java.util.Map;

/** Plans and runs shared between tests. Time zero is 2026-11-01 12:00:00Z. */
public final class Samples {
    public static final long ZERO = 1_793_534_400_000L;
    private static final StepPolicy ONCE = new StepPolicy(30, 1, true, false);

    private Samples() {}

    public static Plan plan() {
        return plan(
                List.of(
                        Stage.of(
                                "Prepare hosts",
                                List.of(
                                        new Lane("cp-1", List.of(prepare("cp-1"))),
                                        new Lane("w-1", List.of(prepare("w-1"))))),
                        Stage.of("Control plane", List.of(new Lane("cp-1", List.of(init()))))),
                List.of(),
                "5f2d9c0a1b3e4d5f6a7b8c9d0e1f2a3b");
    }

    /** A plan with one new component and one whose objects have changed. */
    public static Plan objects() {
        return plan(
                List.of(Stage.of(
                        "Cluster",
                        List.of(new Lane(
                                "cluster",
                                List.of(
                                        component("flannel", Difference.because("flannel is not applied yet")),
                                        component(
                                                "coredns",
                                                Difference.of(
                                                        "Deployment kube-system/coredns: spec.replicas",
                                                        "5, set by kubectl-scale",
                                                        "2"),
                                                Difference.of(
                                                        "Deployment kube-system/coredns: spec.paused",
                                                        Difference.ABSENT,
                                                        "false"),
                                                Difference.missing("ConfigMap kube-system/coredns"),
                                                Difference.unwanted("ConfigMap kube-system/old"))))))),
                List.of(),
                "0b1ec75aaaaaaaaa");
    }

    /** A plan that replaces the machines of pool-a. */
    public static Plan machines() {
        var step = component("pool-a").toBuilder()
                .id("cluster/ReplaceMachines/pool-a")
                .name("ReplaceMachines")
                .subject(new Subject(Subject.Kind.MACHINES, "pool-a"))
                .build();
        return plan(
                List.of(Stage.of("Machines", List.of(new Lane("machines", List.of(step))))),
                List.of(),
                "3ac41e5aaaaaaaaa");
    }

    private static PlannedStep component(String name, Difference... differences) {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("ApplyComponent"))
                .reason("")
                .id("cluster/ApplyComponent/" + name)
                .name("ApplyComponent")
                .host(PlannedStep.CLUSTER)
                .title("deploy " + name)
                .inputs(Map.of(
                        "OBJECTS", "kube-system/Deployment/" + name + " kube-system/ConfigMap/" + name, "DIGEST", "d"))
                .policy(ONCE)
                .subject(Subject.component(name))
                .differences(List.of(differences))
                .build();
    }

    public static Plan nothingToDo() {
        return plan(List.of(), List.of(), "00000000aaaaaaaa");
    }

    public static Plan blocked() {
        return plan(
                List.of(),
                List.of(Blocker.of("EnoughResources", "cp-1", "1 CPU, 2 are needed", "give the host 2 CPUs")),
                "bbbbbbbbcccccccc");
    }

    /** A variant of {@link #plan} in which one host has since been prepared. */
    public static Plan changed() {
        return plan(
                List.of(Stage.of("Control plane", List.of(new Lane("cp-1", List.of(init()))))),
                List.of(),
                "77777777dddddddd");
    }

    /** A reset plan for the given hosts, which is empty if there are none. */
    public static Plan reset(String... hosts) {
        var lanes = List.of(hosts).stream()
                .map(host -> new Lane(host, List.of(resetHost(host))))
                .toList();
        return PlanBuilder.builder()
                .action("")
                .next(List.of())
                .rollout(BatchPolicy.NONE)
                .quarantined(Map.of())
                .findings(List.of())
                .kind(RunKind.RESET)
                .cluster("prod")
                .kubernetesVersion("1.34.4")
                .hosts(List.of("cp-1", "w-1"))
                .stages(lanes.isEmpty() ? List.of() : List.of(Stage.of("Remove", lanes)))
                .kept(List.of())
                .blockers(List.of())
                .warnings(List.of())
                .hash("4e5e7000aaaaaaaa" + hosts.length)
                .build();
    }

    /** A reconcile plan that reports label drift without repairing it. */
    public static Plan drift() {
        var finding = Finding.of(
                "w-1/SetNodeMetadata",
                DriftKind.labels,
                "w-1",
                List.of(Difference.of("label rack", "b2", "a1")),
                "set labels, annotations and taints",
                1_700_000_000_000L);
        return PlanBuilder.builder()
                .action("")
                .next(List.of())
                .rollout(BatchPolicy.NONE)
                .quarantined(Map.of())
                .kind(RunKind.RECONCILE)
                .cluster("prod")
                .kubernetesVersion("1.34.4")
                .hosts(List.of("cp-1", "w-1"))
                .stages(List.of())
                .kept(List.of())
                .blockers(List.of())
                .warnings(List.of())
                .findings(List.of(finding))
                .hash("d41f7000aaaa")
                .build();
    }

    /** An upgrade of three workers, one per batch. */
    public static Plan batches() {
        return upgrade(List.of("w-1", "w-2", "w-3"));
    }

    /** An upgrade of the only worker in the sample manifest. */
    public static Plan oneBatch() {
        return upgrade(List.of("w-1"));
    }

    private static Plan upgrade(List<String> workers) {
        var rollout = new BatchPolicy(List.of(new BatchPolicy.Group("", "1", workers)), false, 1);
        var gate = PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("CheckWorkloads"))
                .subject(Subject.ofHost("cluster"))
                .differences(List.of())
                .id("cluster/CheckWorkloads/batch")
                .name("CheckWorkloads")
                .host("cluster")
                .title("check that workloads are available")
                .reason("")
                .inputs(Map.of())
                .policy(ONCE)
                .build();
        var lanes = workers.stream()
                .map(host -> new Lane(host, List.of(prepare(host))))
                .toList();
        return PlanBuilder.builder()
                .action("")
                .next(List.of())
                .quarantined(Map.of())
                .findings(List.of())
                .kind(RunKind.UPGRADE)
                .cluster("prod")
                .kubernetesVersion("1.34.4")
                .hosts(workers)
                .stages(new BatchStages(rollout).of("Upgrade workers", lanes, gate))
                .kept(List.of())
                .blockers(List.of())
                .warnings(List.of())
                .hash("ba7c4e5ba7c4e5" + workers.size())
                .rollout(rollout)
                .build();
    }

    private static PlannedStep resetHost(String host) {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("ResetHost"))
                .subject(Subject.ofHost(host))
                .differences(List.of())
                .id(host + "/ResetHost")
                .name("ResetHost")
                .host(host)
                .title("take the cluster off the host")
                .reason("the host is a member of the cluster")
                .inputs(Map.of("BINARIES", "keep"))
                .policy(ONCE)
                .mayInterrupt(true)
                .build();
    }

    public static Plan plan(List<Stage> stages, List<Blocker> blockers, String hash) {
        return PlanBuilder.builder()
                .action("")
                .next(List.of())
                .rollout(BatchPolicy.NONE)
                .quarantined(Map.of())
                .findings(List.of())
                .kind(RunKind.INSTALL)
                .cluster("prod")
                .kubernetesVersion("1.34.4")
                .hosts(List.of("cp-1", "w-1"))
                .stages(stages)
                .kept(List.of(new Plan.Kept("cp-1", "time"), new Plan.Kept("cp-1", "containerd 2.2")))
                .blockers(blockers)
                .warnings(List.of("2 hosts: no control plane is spare"))
                .hash(hash)
                .build();
    }

    public static PlannedStep prepare(String host) {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("PrepareOs"))
                .differences(List.of())
                .id(host + "/PrepareOs")
                .name("PrepareOs")
                .host(host)
                .title("prepare the OS")
                .reason("swap is on")
                .inputs(Map.of())
                .policy(ONCE)
                .subject(host.startsWith("cp") ? Subject.controlPlane(host) : Subject.worker(host))
                .build();
    }

    public static PlannedStep init() {
        return PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor("KubeadmInit"))
                .subject(Subject.ofHost("cp-1"))
                .differences(List.of())
                .id("cp-1/KubeadmInit")
                .name("KubeadmInit")
                .host("cp-1")
                .title("kubeadm init")
                .reason("the host has no cluster yet")
                .inputs(Map.of())
                .policy(new StepPolicy(30, 1, false, false))
                .mayInterrupt(true)
                .build();
    }

    public static RunStatus status(RunState state, List<StepStatus> steps) {
        var ended = state.over() ? ZERO + 75_000 : 0;
        return RunStatusBuilder.builder()
                .awaitedPart("")
                .action("")
                .next(List.of())
                .cluster("prod")
                .kind(RunKind.INSTALL)
                .kubernetesVersion("1.34.4")
                .runId("0a1b2c3d")
                .requestedBy("ana@desk")
                .state(state)
                .startedAtMs(ZERO)
                .endedAtMs(ended)
                .waitingFor("")
                .planHash(plan().hash())
                .planChange(List.of())
                .steps(steps)
                .decisions(List.of())
                .build();
    }

    public static RunStatus waiting(RunStatus status, String what, long sinceMs, long untilMs) {
        return status.toBuilder()
                .waitingFor(what)
                .waitingSinceMs(sinceMs)
                .waitingUntilMs(untilMs)
                .build();
    }

    public static RunStatus decided(RunStatus status, List<Decision> decisions) {
        return status.toBuilder()
                .waitingFor("")
                .waitingSinceMs(0)
                .waitingUntilMs(0)
                .decisions(decisions)
                .build();
    }

    public static RunStatus running() {
        return waiting(
                status(
                        RunState.RUNNING,
                        List.of(
                                done(prepare("cp-1"), 5_000, 15_000, 9_500),
                                step(prepare("w-1"), StepState.RUNNING, 5_000, 0, 0, "", null),
                                step(init(), StepState.PENDING, 0, 0, 0, "", null))),
                "w-1: prepare the OS",
                ZERO + 5_000,
                ZERO + 95_000);
    }

    public static RunStatus parked() {
        return waiting(
                status(
                        RunState.NEEDS_ATTENTION,
                        List.of(
                                done(prepare("cp-1"), 5_000, 15_000, 9_500),
                                step(
                                        prepare("w-1"),
                                        StepState.PARKED,
                                        5_000,
                                        0,
                                        0,
                                        "no space left",
                                        new Failure(
                                                FailureKind.COMMAND_FAILED,
                                                "prepare the OS",
                                                "w-1",
                                                "no space left on device",
                                                "free space under /var")),
                                step(init(), StepState.PENDING, 0, 0, 0, "", null))),
                "a decision",
                ZERO + 16_000,
                0);
    }

    public static RunStatus done() {
        return decided(
                status(
                        RunState.DONE,
                        List.of(
                                done(prepare("cp-1"), 5_000, 15_000, 9_500),
                                done(prepare("w-1"), 5_000, 25_000, 19_500),
                                done(init(), 25_500, 74_000, 47_000))),
                List.of(new Decision(ZERO + 4_000, "ana@desk", "approve", "5f2d9c0a1b3e")));
    }

    public static StepStatus done(PlannedStep step, long fromMs, long toMs, long hostMs) {
        return step(step, StepState.DONE, fromMs, toMs, hostMs, "changed", null);
    }

    public static StepStatus step(
            PlannedStep step, StepState state, long fromMs, long toMs, long hostMs, String message, Failure failure) {
        return StepStatusBuilder.builder()
                .warnings(List.of())
                .id(step.id())
                .name(step.name())
                .host(step.host())
                .title(step.title())
                .state(state)
                .startedAtMs(fromMs == 0 ? 0 : ZERO + fromMs)
                .endedAtMs(toMs == 0 ? 0 : ZERO + toMs)
                .hostMs(hostMs)
                .message(message)
                .skippable(step.policy().skippable())
                .failure(failure)
                .kind(step.kind())
                .subject(step.subject())
                .build();
    }
}
