package dev.kubeone.steps.hooks;

import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Adds the manifest's hooks around every drain and uncordon of a plan, so that no operation can omit them. */
public final class DrainHooks {
    private static final RunHook SCRIPT = new RunHook();
    private static final RunHookJob JOB = new RunHookJob();

    private final Hooks hooks;
    private final String operation;
    private final Map<String, HostView> hosts = new HashMap<>();

    public DrainHooks(ClusterView view, RunKind kind) {
        hooks = view.manifest().hooks();
        operation = kind.verb();
        Stream.concat(view.servingHosts().stream(), view.leaving().stream())
                .forEach(host -> hosts.put(host.name(), host));
    }

    public List<Stage> addedTo(List<Stage> stages) {
        return stages.stream()
                .map(stage -> new Stage(
                        stage.title(), stage.lanes().stream().map(this::addedTo).toList(), stage.part()))
                .toList();
    }

    private Lane addedTo(Lane lane) {
        return new Lane(
                lane.title(), lane.steps().stream().flatMap(this::withHooks).toList());
    }

    private Stream<PlannedStep> withHooks(PlannedStep step) {
        return switch (step.name()) {
            case "DrainNode" -> between(Hooks.Point.beforeDrain, step, Hooks.Point.afterDrain);
            case "UncordonNode" -> between(Hooks.Point.beforeUncordon, step, Hooks.Point.afterUncordon);
            default -> Stream.of(step);
        };
    }

    private Stream<PlannedStep> between(Hooks.Point before, PlannedStep step, Hooks.Point after) {
        return Stream.of(at(before, step), Stream.of(step), at(after, step)).flatMap(steps -> steps);
    }

    /** A plan can drain a node twice, so a hook gets the suffix of its drain's ID. It also waits for the same steps. */
    private Stream<PlannedStep> at(Hooks.Point point, PlannedStep step) {
        var suffix = step.id().substring((step.host() + "/" + step.name()).length());
        return hooks.at(point).stream().map(hook -> {
            var host = Objects.requireNonNull(hosts.get(step.host()), "a drained node has a host");
            var call = new HookCall(
                    hook.name(), point, operation, host.nodeName(), hook.timeoutSeconds(), hook.intervalSeconds());
            var planned =
                    hook.fromCronJob().isEmpty() ? SCRIPT.planned(host, call, hook) : JOB.planned(host, call, hook);
            return planned.toBuilder()
                    .id(planned.id() + suffix)
                    .after(step.after())
                    .build();
        });
    }
}
