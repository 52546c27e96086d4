package dev.kubeone.worker.rehearsal;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.model.rehearsal.Rehearsal.Question;
import dev.kubeone.model.rehearsal.Rehearsal.Wait;
import dev.kubeone.model.rehearsal.Rehearsal.WaitKind;
import dev.kubeone.model.rehearsal.RehearsalBuilder;
import dev.kubeone.model.rehearsal.RehearsedStage;
import dev.kubeone.model.rehearsal.RehearsedStep;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Summarizes the steps and waits of a finished run. Has no side effects. */
final class Report {
    /** The normal overhead between two stages. */
    private static final long OWN_MS = 5000;

    private static final String API_SERVER = "kube-apiserver";

    private final KubeOneCluster manifest;
    private final Plan plan;
    private final RunStatus status;
    private final Map<String, StepStatus> steps;

    Report(KubeOneCluster manifest, Plan plan, RunStatus status) {
        this.manifest = manifest;
        this.plan = plan;
        this.status = status;
        this.steps = status.steps().stream()
                .collect(Collectors.toMap(StepStatus::id, Function.identity(), (first, second) -> second));
    }

    Rehearsal rehearsal(InitialState beginning, ClusterFacts facts, List<Question> questions) {
        var stages = plan.stages().stream().map(this::stage).toList();
        var windows = windows(stages);
        var waits = new ArrayList<>(windows);
        waits.addAll(gates(stages));
        waits.sort(Comparator.comparingLong(Wait::fromMs));
        return RehearsalBuilder.builder()
                .cluster(manifest.name())
                .kind(plan.kind())
                .from(beginning.observed() ? seen(facts) : beginning.version().orElse(""))
                .to(manifest.versions().kubernetes())
                .observed(beginning.observed())
                .basis(beginning.basis())
                .planHash(plan.hash())
                .startsAtMs(status.startedAtMs())
                .end(status.state())
                .failure(status.failure())
                .stages(stages)
                .waits(waits)
                .questions(questions)
                .blockers(plan.blockers())
                .warnings(plan.warnings())
                .durationMs(endMs() - status.startedAtMs())
                .windowMs(windows.stream()
                        .mapToLong(wait -> wait.untilMs() - wait.fromMs())
                        .sum())
                .build();
    }

    /** Returns the version of the API servers, or the oldest and newest if they differ. */
    private static String seen(ClusterFacts facts) {
        var versions = facts.hosts().stream()
                .map(host -> host.components().version(API_SERVER))
                .filter(version -> !version.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return versions.size() < 2
                ? String.join("", versions)
                : versions.get(0) + " to " + versions.get(versions.size() - 1);
    }

    private long endMs() {
        return status.endedAtMs() > 0
                ? status.endedAtMs()
                : status.steps().stream().mapToLong(StepStatus::endedAtMs).max().orElse(status.startedAtMs());
    }

    private RehearsedStage stage(Stage stage) {
        var went = stage.lanes().stream()
                .map(Lane::steps)
                .flatMap(List::stream)
                .map(step -> step(Objects.requireNonNull(steps.get(step.id()), "a step of the plan has no status")))
                .sorted(Comparator.comparingLong(step -> step.startedAtMs() == 0 ? Long.MAX_VALUE : step.startedAtMs()))
                .toList();
        var started = went.stream().mapToLong(RehearsedStep::startedAtMs).filter(at -> at > 0);
        return new RehearsedStage(
                stage.title(),
                stage.part().kind(),
                started.min().orElse(0),
                went.stream().mapToLong(RehearsedStep::endedAtMs).max().orElse(0),
                went);
    }

    private static RehearsedStep step(StepStatus step) {
        return new RehearsedStep(
                step.id(),
                step.host(),
                step.title(),
                step.state(),
                step.startedAtMs(),
                step.endedAtMs(),
                step.message(),
                step.kind());
    }

    /** Decisions are immediate in a rehearsal, so any gap between stages is a wait for a maintenance window. */
    private List<Wait> windows(List<RehearsedStage> stages) {
        var waits = new ArrayList<Wait>();
        var before = status.startedAtMs();
        for (var stage : stages) {
            if (stage.startedAtMs() == 0) {
                continue;
            }
            if (stage.startedAtMs() - before > OWN_MS && disturbs(stage)) {
                waits.add(new Wait(
                        WaitKind.WINDOW,
                        "a maintenance window, before: " + stage.title(),
                        before,
                        stage.startedAtMs()));
            }
            before = Math.max(before, stage.endedAtMs());
        }
        return waits;
    }

    private boolean disturbs(RehearsedStage stage) {
        return !manifest.upgrade().windows().isEmpty()
                && switch (stage.part()) {
                    case CONTROL_PLANE, BATCH -> true;
                    case OTHER, GATE -> false;
                };
    }

    /** Gates are read-only steps that wait until the cluster is healthy. */
    private static List<Wait> gates(List<RehearsedStage> stages) {
        return stages.stream()
                .flatMap(stage -> stage.steps().stream().flatMap(step -> gate(stage, step).stream()))
                .toList();
    }

    private static Optional<Wait> gate(RehearsedStage stage, RehearsedStep step) {
        return step.kind() == StepKind.GATE && step.endedAtMs() > 0
                ? Optional.of(new Wait(
                        WaitKind.GATE,
                        step.host() + ": " + step.title() + ", in: " + stage.title(),
                        step.startedAtMs(),
                        step.endedAtMs()))
                : Optional.empty();
    }
}
