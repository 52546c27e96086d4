package dev.kubeone.steps.addons;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.kubernetes.pods.Readiness;
import dev.kubeone.steps.kubernetes.pods.Workloads;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Built-in components must become ready. The user's addons that are not ready are reported as warnings. */
@Does(value = "wait for components to be ready", gate = true)
public final class CheckReadiness implements ClusterStep<CheckReadiness.Inputs> {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "DaemonSet", "StatefulSet");

    /**
     * A DaemonSet rolls out node by node, so the limit that matters is the time without progress. It exceeds the five and
     * a half minutes after which kube-scheduler retries a pod whose node became available unnoticed.
     */
    private static final Duration STALLED = Duration.ofMinutes(7);

    private static final Duration LIMIT = Duration.ofHours(2);

    /** Measured from the start of the step. Long enough for a pod to start or to report an error. */
    private static final Duration ADDONS_START = Duration.ofSeconds(20);

    private static final int MOST_WARNINGS = 20;

    /**
     * The workloads to check, as object keys.
     *
     * @param components prefixed with the component name: "canal:kube-system/DaemonSet/canal"
     * @param addons for example "shop/Deployment/web"
     */
    public record Inputs(List<String> components, List<String> addons) {}

    private record Target(String component, String namespace, String workload) {
        static Target of(String input) {
            var key = input.substring(input.indexOf(':') + 1).split("/", 2);
            return new Target(
                    input.substring(0, Math.max(0, input.indexOf(':'))), key[0].isEmpty() ? "default" : key[0], key[1]);
        }

        Readiness in(Workloads workloads) {
            return workloads.readiness(namespace, workload);
        }
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return planned(view, set -> true);
    }

    /** @param deployed which components and addons to check */
    public Optional<PlannedStep> planned(ClusterView view, Predicate<ObjectSet> deployed) {
        var sets = view.components().stream().filter(deployed).toList();
        var inputs = new Inputs(
                sets.stream()
                        .filter(set -> !set.own())
                        .flatMap(CheckReadiness::required)
                        .toList(),
                sets.stream()
                        .filter(ObjectSet::own)
                        .flatMap(set -> set.objects().stream())
                        .filter(object -> object.apiVersion().equals("apps/v1") && WORKLOADS.contains(object.kind()))
                        .map(KubeObject::key)
                        .toList());
        return inputs.components().isEmpty() && inputs.addons().isEmpty()
                ? Optional.empty()
                : Need.of(this, "deployed components must be ready")
                        .inputs(inputs)
                        .timeoutSeconds((int) LIMIT.toSeconds())
                        .attempts(3)
                        .skippable()
                        .interruptible()
                        .planned();
    }

    /** A conditionally rendered workload is required only if it was rendered. */
    private static Stream<String> required(ObjectSet set) {
        var ready = ComponentCatalog.bundled().find(set.name()).orElseThrow().ready();
        return set.objects().stream()
                .filter(object -> ready.contains(object.kind() + "/" + object.name()))
                .map(object -> set.name() + ":" + object.key());
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var progress = context.progress();
        var addonsDue = progress.time().nanos() + ADDONS_START.toNanos();
        var components = inputs.components().stream().map(Target::of).toList();
        try (var api = context.api()) {
            for (var target : components) {
                await(progress, api.workloads(), target, components);
            }
            var warnings = addons(
                    progress,
                    api.workloads(),
                    inputs.addons().stream().map(Target::of).toList(),
                    addonsDue);
            var count = components.stream().map(Target::component).distinct().count();
            return new StepResult(false, Count.of(count, "component") + " ready", 0, warnings);
        }
    }

    private void await(Progress progress, Workloads workloads, Target target, List<Target> all) {
        var stall = new Stall(progress);
        progress.await("component " + target.component(), LIMIT, () -> {
            Readiness readiness;
            try {
                readiness = target.in(workloads);
            } catch (OperatorException e) {
                if (stall.after(0)) {
                    throw stopped(
                            "could not check component " + target.component() + ": "
                                    + e.failure().why(),
                            target);
                }
                throw e;
            }
            if (readiness.whyNotReady().isPresent() && stall.after(readiness.progress())) {
                throw stopped(notReady(workloads, target, readiness, all), target);
            }
            return readiness.whyNotReady();
        });
    }

    /** The stalled component may be waiting for a later one, so those are reported too. */
    private static String notReady(Workloads workloads, Target stalled, Readiness readiness, List<Target> all) {
        var later = all.subList(all.indexOf(stalled) + 1, all.size()).stream()
                .flatMap(target -> target.in(workloads).whyNotReady().map(why -> sentence(target, why)).stream());
        return Stream.concat(Stream.of(sentence(stalled, readiness.problem())), later)
                .collect(Collectors.joining("; "));
    }

    private static String sentence(Target target, String why) {
        return "component " + target.component() + " is not ready: " + why;
    }

    /** Not retried, because another attempt would only repeat the wait. */
    private OperatorException stopped(String why, Target target) {
        return FailureKind.WAITING_FOR_DECISION.error(
                title(),
                "",
                why,
                "fix the cause, then retry; for details run: kubectl -n " + target.namespace() + " describe "
                        + target.workload());
    }

    private static List<String> addons(Progress progress, Workloads workloads, List<Target> addons, long due) {
        var warnings = new ArrayList<String>();
        for (var target : addons) {
            var name = target.workload() + " in namespace " + target.namespace();
            progress.await(name, STALLED, () -> {
                var why = target.in(workloads).whyNotReady();
                if (why.isPresent() && progress.time().nanos() >= due) {
                    warnings.add("addon workload " + name + " is not ready: " + why.get());
                    return Optional.empty();
                }
                return why;
            });
        }
        return warnings.size() <= MOST_WARNINGS
                ? warnings
                : Stream.concat(
                                warnings.stream().limit(MOST_WARNINGS),
                                Stream.of("also not ready: "
                                        + Count.of(warnings.size() - MOST_WARNINGS, "addon workload")))
                        .toList();
    }

    /** Measures the time since a rollout last made progress. */
    private static final class Stall {
        private final Progress progress;
        private int best;
        private long since;

        Stall(Progress progress) {
            this.progress = progress;
            since = progress.time().nanos();
        }

        boolean after(int reached) {
            var now = progress.time().nanos();
            if (reached > best) {
                best = reached;
                since = now;
            }
            return now - since > STALLED.toNanos();
        }
    }
}
