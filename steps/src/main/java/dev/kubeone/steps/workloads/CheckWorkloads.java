package dev.kubeone.steps.workloads;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.drain.LocalVolumes;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A gate that waits until the workloads that were available before the run are available again. It requires consecutive
 * successful checks to catch crashing pods. On timeout, the run parks until an operator decides.
 */
@Does(value = "check that workloads are available", gate = true)
public final class CheckWorkloads implements ClusterStep<CheckWorkloads.Inputs> {
    private static final int PASSES = 3;
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final int LIMIT_SECONDS = 600;
    private static final int NAMED = 5;

    /** @param except comma-separated workloads that were unavailable before the run, or whose local volumes it gives up */
    public record Inputs(String except, int passes, long limitSeconds) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return planned(view, "");
    }

    /**
     * @param after the preceding work, unique in the plan, such as "w-1" or "batch 2"; "" if the plan has only one
     *     check
     */
    public Optional<PlannedStep> planned(ClusterView view, String after) {
        var except = Stream.concat(view.facts().api().safety().unavailable().stream(), LocalVolumes.lostWorkloads(view))
                .distinct()
                .toList();
        return Need.of(this, after.isEmpty() ? "workloads can be unavailable on Ready nodes" : "after " + after)
                .inputs(new Inputs(String.join(",", except), PASSES, LIMIT_SECONDS))
                .timeoutSeconds(LIMIT_SECONDS + 60)
                .attempts(1)
                .skippable()
                .interruptible()
                .after(after)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var except = Set.copyOf(List.of(inputs.except().split(",")));
        var began = Instant.ofEpochMilli(context.input().fence());
        var passes = new Passes(inputs.passes(), context.progress().time());
        var limit = Duration.ofSeconds(inputs.limitSeconds());
        var diagnosis = new OutageDiagnosis(context, limit);
        try {
            context.progress().await("workloads to be available", limit, () -> {
                if (passes.resting()) {
                    return Optional.of(passes.last);
                }
                try (var api = context.api()) {
                    passes.awaited.ifPresent(workload -> api.workloads().watch(workload, Progress.WATCH));
                    return passes.next(
                            watched(api.workloads().all(), except, began),
                            broken -> diagnosis.of(broken, api.workloads()));
                }
            });
        } catch (OperatorException e) {
            throw new OperatorException(diagnosis.advised(e.failure()), e);
        }
        return new StepResult(
                false,
                passes.seen + " workloads available, " + passes.wanted + " times in a row"
                        + (except.contains("")
                                ? ""
                                : "; ignored because already unavailable before the run: " + except.size()),
                0);
    }

    /** Returns the workloads that existed and were available before the run. */
    private static List<Workload> watched(List<Workload> all, Set<String> except, Instant began) {
        return all.stream()
                .filter(workload -> !except.contains(workload.key()))
                .filter(workload -> workload.made().isBefore(began))
                .toList();
    }

    /** Counts consecutive successful checks. */
    private static final class Passes {
        private final int wanted;
        private final StepTime time;
        private int passed;
        private int seen;
        private long lookedAt;
        private String last = "";
        private Optional<Workload> awaited = Optional.empty();

        Passes(int wanted, StepTime time) {
            this.wanted = wanted;
            this.time = time;
        }

        /** Successful checks are spaced out, so that a pod that crashes has time to do so. */
        boolean resting() {
            return passed > 0 && time.nanos() - lookedAt < PAUSE.toNanos();
        }

        Optional<String> next(List<Workload> watched, Function<List<Workload>, String> cause) {
            lookedAt = time.nanos();
            seen = watched.size();
            var broken = watched.stream().filter(workload -> !workload.whole()).toList();
            awaited = broken.stream().findFirst();
            passed = broken.isEmpty() ? passed + 1 : 0;
            last = broken.isEmpty()
                    ? "passed " + passed + " of " + wanted + " checks in a row"
                    : text(broken) + cause.apply(broken);
            return passed >= wanted ? Optional.empty() : Optional.of(last);
        }

        private static String text(List<Workload> broken) {
            var names = broken.stream()
                    .limit(NAMED)
                    .map(workload -> workload.key() + " has " + workload.available() + " of " + workload.wanted()
                            + " replicas available"
                            + (workload.refused().isEmpty()
                                    ? ""
                                    : " because its pods are rejected: " + workload.refused()))
                    .collect(Collectors.joining(", "));
            return broken.size() > NAMED ? names + " and " + (broken.size() - NAMED) + " more" : names;
        }
    }
}
